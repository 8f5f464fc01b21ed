package dev.hypha.bench.graphs;

/// A heap of vertices with four children for each, in the order of their distances.
final class VertexHeap {
    private static final int CHILDREN = 4;

    private final double[] distances;
    private final int[] vertices;

    /// The place of each vertex plus one, or 0 if it was never added.
    private final int[] places;

    private int size;

    VertexHeap(double[] distances) {
        this.distances = distances;
        this.vertices = new int[distances.length];
        this.places = new int[distances.length];
    }

    boolean isEmpty() {
        return size == 0;
    }

    /// Adds a vertex, or moves it up after its distance was lowered.
    void lower(int vertex) {
        int at = places[vertex] == 0 ? size++ : places[vertex] - 1;
        for (; at > 0 && distances[vertices[(at - 1) / CHILDREN]] > distances[vertex]; at = (at - 1) / CHILDREN) {
            put(vertices[(at - 1) / CHILDREN], at);
        }
        put(vertex, at);
    }

    int removeFirst() {
        int first = vertices[0];
        int last = vertices[--size];
        int at = 0;
        for (int child = 1; child < size; child = CHILDREN * at + 1) {
            int best = child;
            for (int other = child + 1; other < Math.min(child + CHILDREN, size); other++) {
                best = distances[vertices[other]] < distances[vertices[best]] ? other : best;
            }
            if (distances[vertices[best]] >= distances[last]) {
                break;
            }
            put(vertices[best], at);
            at = best;
        }
        put(last, at);
        return first;
    }

    private void put(int vertex, int at) {
        vertices[at] = vertex;
        places[vertex] = at + 1;
    }
}
