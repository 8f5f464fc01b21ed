package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.ValueType;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.LongIndex;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;
import java.util.Arrays;

/// Lets the labels of connected components jump, so that a long path takes a logarithmic number of supersteps.
///
/// A label is the id of a vertex in the same component. So each vertex may take the label of that vertex, and offer a
/// lower label to the vertex that its previous one names (shortcutting and hooking, as in FastSV by Zhang, Azad and Hu,
/// SIAM PP 2020). Both only lower values, and a checkpoint needs nothing of them.
final class LabelShortcuts {
    /// Most graphs are done by then, and pay nothing.
    static final int PLAIN_SUPERSTEPS = Thresholds.of(8, 1);

    private final Shard shard;
    private final Topology topology;
    private final long[] values;

    /// The label of each vertex at the previous exchange.
    private final long[] previous;

    LabelShortcuts(Shard shard, long[] values) {
        this.shard = shard;
        this.topology = shard.topology;
        this.values = values;
        this.previous = values.clone();
    }

    /// Needs all workers. Adds the vertices that it lowers to the frontier.
    void exchange(Links links, Frontier lowered) throws IOException, InterruptedException {
        int self = topology.assignment().worker();
        Questions[] sent = new Questions[topology.assignment().workers()];
        Arrays.setAll(sent, _ -> new Questions());
        shard.eachBlock((from, to) -> {
            for (int vertex = from; vertex < to; vertex++) {
                sent[ownerOf(values[vertex])].add(values[vertex], values[vertex]);
                if (previous[vertex] != values[vertex]) {
                    sent[ownerOf(previous[vertex])].add(previous[vertex], values[vertex]);
                    previous[vertex] = values[vertex];
                }
            }
        });
        long[][] received = new long[sent.length][];
        received[self] = sent[self].pairs();
        links.exchange((worker, out) -> write(sent[worker].pairs(), out), (worker, in) -> received[worker] = read(in));
        int[][] asked = new int[sent.length][];
        Arrays.setAll(asked, worker -> takeOffers(received[worker], lowered));
        long[][] answers = new long[sent.length][];
        answers[self] = labelsOf(asked[self]);
        links.exchange(
                (worker, out) -> write(labelsOf(asked[worker]), out), (worker, in) -> answers[worker] = read(in));
        shard.eachBlock((from, to) -> {
            for (int vertex = from; vertex < to; vertex++) {
                int owner = ownerOf(previous[vertex]);
                lower(vertex, answers[owner][sent[owner].labels.find(previous[vertex])], lowered);
            }
        });
    }

    private int ownerOf(long id) {
        return topology.assignment().owners().get(topology.partitionOf(id));
    }

    /// Returns the vertices that the pairs name.
    private int[] takeOffers(long[] pairs, Frontier lowered) {
        int[] vertices = new int[pairs.length / 2];
        for (int at = 0; at < vertices.length; at++) {
            vertices[at] = shard.here(pairs[2 * at]);
            lower(vertices[at], pairs[2 * at + 1], lowered);
        }
        return vertices;
    }

    private void lower(int vertex, long label, Frontier lowered) {
        if (label < values[vertex]) {
            values[vertex] = label;
            lowered.add(vertex);
        }
    }

    private long[] labelsOf(int[] vertices) {
        return Arrays.stream(vertices).mapToLong(vertex -> values[vertex]).toArray();
    }

    private static void write(long[] numbers, ColumnWriter out) throws IOException, InterruptedException {
        ValueType.LONGS.write(numbers, out);
        access().flush(out);
    }

    private static long[] read(ColumnReader in) throws IOException, InterruptedException {
        return ValueType.LONGS.read(in);
    }

    /// The vertices of one worker whose labels are wanted, each with the lowest label that is offered to it.
    private static final class Questions {
        final LongIndex labels = new LongIndex(0);
        private long[] offers = new long[16];

        void add(long label, long offer) {
            int known = labels.size();
            int at = labels.add(label);
            if (at == offers.length) {
                offers = Arrays.copyOf(offers, 2 * at);
            }
            offers[at] = at == known ? offer : Math.min(offers[at], offer);
        }

        long[] pairs() {
            long[] pairs = new long[2 * labels.size()];
            Arrays.setAll(pairs, at -> at % 2 == 0 ? labels.key(at / 2) : offers[at / 2]);
            return pairs;
        }
    }
}
