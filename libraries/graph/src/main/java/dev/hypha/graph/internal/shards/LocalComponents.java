package dev.hypha.graph.internal.shards;

import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.Rows;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.spi.RowBlock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// The connected components among one worker's vertices and mirrors.
///
/// It first links two neighbours of each vertex. That already forms most of the largest component, whose other edges
/// then need not be read: each is also in the row of its other end (Sutton, Ben-Nun, Barak, IPDPS 2018).
final class LocalComponents {
    static final int NONE = -1;

    private static final int FIRST_NEIGHBOURS = 2;
    private static final int SAMPLES = 64;

    /// In the end, the first vertex of each vertex's component.
    private final int[] parents;

    private final int[] nextMembers;

    /// @param topology one whose rows have the edges of both directions
    LocalComponents(Topology topology) {
        parents = new int[topology.size()];
        for (int vertex = 0; vertex < parents.length; vertex++) {
            parents[vertex] = vertex;
        }
        eachBlock(topology, (_, block, from, to) -> linkFirst(block, from, to));
        flatten();
        int largest = mostFrequent();
        // The rows of own vertices have no mirrors, so only a mirror's row has its edges.
        eachBlock(topology, (isOwn, block, from, to) -> linkRest(block, from, to, isOwn, largest));
        flatten();
        nextMembers = new int[parents.length];
        Arrays.fill(nextMembers, NONE);
        for (int vertex = parents.length - 1; vertex >= 0; vertex--) {
            if (parents[vertex] != vertex) {
                nextMembers[vertex] = nextMembers[parents[vertex]];
                nextMembers[parents[vertex]] = vertex;
            }
        }
    }

    int first(int vertex) {
        return parents[vertex];
    }

    /// The next vertex of the same component, or [#NONE].
    int next(int vertex) {
        return nextMembers[vertex];
    }

    @FunctionalInterface
    private interface BlockTask {
        void rows(boolean isOwn, RowBlock block, int from, int to);
    }

    private static void eachBlock(Topology topology, BlockTask task) {
        for (int partition = 0; partition < topology.assignment().partitions(); partition++) {
            boolean isOwn = topology.assignment().isMine(partition);
            Rows.Scan scan = topology.pushed().scan(topology.start(partition), topology.end(partition));
            while (scan.next()) {
                RowBlock block = scan.block();
                for (int from = block.begin(); from < block.end(); from += Interruption.BLOCK) {
                    Interruption.check();
                    task.rows(isOwn, block, from, Math.min(block.end(), from + Interruption.BLOCK));
                }
            }
        }
    }

    private void linkFirst(RowBlock block, int from, int to) {
        int[] targets = block.targets();
        for (int vertex = from; vertex < to; vertex++) {
            int begin = block.from(vertex);
            for (int at = begin, end = Math.min(block.to(vertex), begin + FIRST_NEIGHBOURS); at < end; at++) {
                link(vertex, targets[at]);
            }
        }
    }

    private void linkRest(RowBlock block, int from, int to, boolean isOwn, int largest) {
        int[] targets = block.targets();
        for (int vertex = from; vertex < to; vertex++) {
            int parent = parents[vertex];
            if (parent != largest || !isOwn) {
                for (int at = block.from(vertex) + FIRST_NEIGHBOURS, end = block.to(vertex); at < end; at++) {
                    if (parents[targets[at]] != parent) {
                        link(vertex, targets[at]);
                    }
                }
            }
        }
    }

    private void link(int one, int other) {
        int first = root(one);
        int second = root(other);
        parents[Math.max(first, second)] = Math.min(first, second);
    }

    private int root(int vertex) {
        int at = vertex;
        while (parents[at] != at) {
            parents[at] = parents[parents[at]];
            at = parents[at];
        }
        return at;
    }

    /// A parent comes before its children, so one pass suffices.
    private void flatten() {
        for (int vertex = 0; vertex < parents.length; vertex++) {
            parents[vertex] = parents[parents[vertex]];
        }
    }

    private int mostFrequent() {
        Map<Integer, Integer> counts = new HashMap<>();
        for (int vertex = 0; vertex < parents.length; vertex += 1 + parents.length / SAMPLES) {
            counts.merge(parents[vertex], 1, Integer::sum);
        }
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(NONE);
    }
}
