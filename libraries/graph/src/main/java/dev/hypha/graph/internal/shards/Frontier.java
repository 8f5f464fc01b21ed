package dev.hypha.graph.internal.shards;

import dev.hypha.graph.internal.edges.Rows;
import java.util.Arrays;

/// Some vertices, such as those whose values were lowered: a list without duplicates.
final class Frontier {
    private final int[] vertices;
    private final long[] marks;
    private int count;

    Frontier(int size) {
        vertices = new int[size];
        marks = new long[(size + Long.SIZE - 1) / Long.SIZE];
    }

    void add(int vertex) {
        long bit = 1L << vertex;
        if ((marks[vertex >>> 6] & bit) == 0) {
            marks[vertex >>> 6] |= bit;
            vertices[count++] = vertex;
        }
    }

    boolean contains(int vertex) {
        return (marks[vertex >>> 6] & 1L << vertex) != 0;
    }

    /// Sorts the vertices from a position on in ascending order.
    void sort(int from) {
        Arrays.sort(vertices, from, count);
    }

    int count() {
        return count;
    }

    int vertex(int i) {
        return vertices[i];
    }

    void clear() {
        for (int i = 0; i < count; i++) {
            marks[vertices[i] >>> 6] = 0;
        }
        count = 0;
    }

    /// The number of edges that leave its vertices.
    long edges(Rows pushed) {
        long edges = 0;
        for (int i = 0; i < count; i++) {
            edges += pushed.degree(vertices[i]);
        }
        return edges;
    }

    /// The positions within `candidates` of the vertices that this frontier contains.
    int[] positionsAmong(int[] candidates) {
        if (count == 0) {
            return new int[0];
        }
        // Without a branch, which the processor could not predict.
        int[] positions = new int[Math.min(count, candidates.length) + 1];
        int found = 0;
        for (int i = 0; i < candidates.length; i++) {
            positions[found] = i;
            found += (int) (marks[candidates[i] >>> 6] >>> candidates[i]) & 1;
        }
        return Arrays.copyOf(positions, found);
    }
}
