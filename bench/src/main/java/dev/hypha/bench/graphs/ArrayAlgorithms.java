package dev.hypha.bench.graphs;

import dev.hypha.bench.graphs.ArrayGraph.Rows;
import java.util.Arrays;
import java.util.stream.IntStream;

/// The algorithms of LDBC Graphalytics on one thread: the COST baseline of McSherry, Isard and Murray (HotOS 2015).
final class ArrayAlgorithms {
    private ArrayAlgorithms() {}

    static double[] pageRank(ArrayGraph graph, int iterations, double damping) {
        int[] offsets = graph.in.offsets;
        int[] sources = graph.in.targets;
        Rows out = graph.out();
        double[] ranks = new double[graph.vertices];
        double[] shares = new double[graph.vertices];
        Arrays.fill(ranks, 1.0 / graph.vertices);
        for (int iteration = 0; iteration < iterations; iteration++) {
            double ofSinks = 0;
            for (int vertex = 0; vertex < ranks.length; vertex++) {
                int degree = out.degree(vertex);
                ofSinks += degree == 0 ? ranks[vertex] : 0;
                shares[vertex] = degree == 0 ? 0 : ranks[vertex] / degree;
            }
            double base = (1 - damping + damping * ofSinks) / graph.vertices;
            for (int vertex = 0; vertex < ranks.length; vertex++) {
                double sum = 0;
                for (int edge = offsets[vertex], end = offsets[vertex + 1]; edge < end; edge++) {
                    sum += shares[sources[edge]];
                }
                ranks[vertex] = base + damping * sum;
            }
        }
        return ranks;
    }

    /// Union-find with path halving.
    static int[] components(ArrayGraph graph) {
        Rows out = graph.out();
        int[] parents = new int[graph.vertices];
        Arrays.setAll(parents, vertex -> vertex);
        for (int vertex = 0; vertex < parents.length; vertex++) {
            for (int edge = out.offsets[vertex]; edge < out.offsets[vertex + 1]; edge++) {
                int one = root(parents, vertex);
                int other = root(parents, out.targets[edge]);
                parents[Math.max(one, other)] = Math.min(one, other);
            }
        }
        for (int vertex = 0; vertex < parents.length; vertex++) {
            parents[vertex] = parents[parents[vertex]];
        }
        return parents;
    }

    private static int root(int[] parents, int vertex) {
        int at = vertex;
        while (parents[at] != at) {
            parents[at] = parents[parents[at]];
            at = parents[at];
        }
        return at;
    }

    static long[] depths(ArrayGraph graph, int source) {
        Rows out = graph.out();
        long[] depths = new long[graph.vertices];
        Arrays.fill(depths, Long.MAX_VALUE);
        depths[source] = 0;
        int[] queue = new int[graph.vertices];
        queue[0] = source;
        for (int head = 0, tail = 1; head < tail; head++) {
            int vertex = queue[head];
            for (int edge = out.offsets[vertex]; edge < out.offsets[vertex + 1]; edge++) {
                int target = out.targets[edge];
                if (depths[target] == Long.MAX_VALUE) {
                    depths[target] = depths[vertex] + 1;
                    queue[tail++] = target;
                }
            }
        }
        return depths;
    }

    /// Dijkstra's algorithm.
    static double[] distances(ArrayGraph graph, double[] weights, int source) {
        Rows out = graph.out();
        double[] distances = new double[graph.vertices];
        Arrays.fill(distances, Double.POSITIVE_INFINITY);
        distances[source] = 0;
        VertexHeap heap = new VertexHeap(distances);
        for (heap.lower(source); !heap.isEmpty(); ) {
            int vertex = heap.removeFirst();
            for (int edge = out.offsets[vertex]; edge < out.offsets[vertex + 1]; edge++) {
                int target = out.targets[edge];
                if (distances[vertex] + weights[edge] < distances[target]) {
                    distances[target] = distances[vertex] + weights[edge];
                    heap.lower(target);
                }
            }
        }
        return distances;
    }

    /// Label propagation. It counts labels in an array, which works only because they are numbers of vertices.
    static int[] communities(ArrayGraph graph, int iterations) {
        int[] labels = IntStream.range(0, graph.vertices).toArray();
        int[] counts = new int[graph.vertices];
        int[] seen = new int[graph.vertices];
        Rows[] both = {graph.out(), graph.in};
        for (int iteration = 0; iteration < iterations; iteration++) {
            int[] next = labels.clone();
            for (int vertex = 0; vertex < next.length; vertex++) {
                int different = 0;
                for (Rows rows : both) {
                    for (int edge = rows.offsets[vertex]; edge < rows.offsets[vertex + 1]; edge++) {
                        int label = labels[rows.targets[edge]];
                        if (counts[label]++ == 0) {
                            seen[different++] = label;
                        }
                    }
                }
                for (int at = 0, most = 0; at < different; at++) {
                    int label = seen[at];
                    if (counts[label] > most || (counts[label] == most && label < next[vertex])) {
                        most = counts[label];
                        next[vertex] = label;
                    }
                    counts[label] = 0;
                }
            }
            labels = next;
        }
        return labels;
    }

    static double[] clusteringCoefficients(ArrayGraph graph) {
        Rows out = graph.out();
        Rows[] both = {out, graph.in};
        double[] coefficients = new double[graph.vertices];
        int[] marks = new int[graph.vertices];
        int[] neighbours = new int[graph.vertices];
        for (int vertex = 0; vertex < marks.length; vertex++) {
            int mark = vertex + 1;
            int count = 0;
            for (Rows rows : both) {
                for (int edge = rows.offsets[vertex]; edge < rows.offsets[vertex + 1]; edge++) {
                    if (marks[rows.targets[edge]] != mark) {
                        marks[rows.targets[edge]] = mark;
                        neighbours[count++] = rows.targets[edge];
                    }
                }
            }
            long among = 0;
            for (int at = 0; at < count; at++) {
                for (int edge = out.offsets[neighbours[at]], end = out.offsets[neighbours[at] + 1];
                        edge < end;
                        edge++) {
                    among += marks[out.targets[edge]] == mark ? 1 : 0;
                }
            }
            coefficients[vertex] = count < 2 ? 0 : (double) among / ((double) count * (count - 1));
        }
        return coefficients;
    }
}
