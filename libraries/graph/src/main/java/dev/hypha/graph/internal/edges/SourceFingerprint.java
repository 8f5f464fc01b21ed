package dev.hypha.graph.internal.edges;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.internal.Descriptions;
import java.io.EOFException;
import java.io.IOException;
import java.util.Optional;

/// A fingerprint of the content of a source in one scan, which does not depend on the order. A checkpoint includes
/// it, so that no job continues with values from another graph.
///
/// @param vertices how many times a vertex was named, if the source names vertices separately from edges
/// @param ids a hash of those vertices
/// @param edges the number of edges
/// @param ends a hash of the ends of the edges
/// @param weights a hash of the ends and weights of the edges
public record SourceFingerprint(long vertices, long ids, long edges, long ends, long weights) {
    private static final long ODD = 0x9E3779B97F4A7C15L;
    private static final long OTHER_ODD = 0xD1342543DE82EF95L;
    private static final int HALF = 32;

    /// One step of a hash.
    static long mix(long value) {
        long mixed = (value ^ (value >>> HALF)) * OTHER_ODD;
        return mixed ^ (mixed >>> HALF);
    }

    /// The fingerprint at the end of a partition's piece of a checkpoint.
    ///
    /// @param members a hash of the ids of its vertices
    /// @param source the fingerprint of the whole source
    public record OfPartition(long members, SourceFingerprint source) {
        public static OfPartition of(Topology topology, int partition) {
            return new OfPartition(topology.members(partition), topology.fingerprint());
        }

        public void write(ColumnWriter out) throws IOException, InterruptedException {
            out.writeLong(members);
            out.writeLong(source.vertices);
            out.writeLong(source.ids);
            out.writeLong(source.edges);
            out.writeLong(source.ends);
            out.writeLong(source.weights);
        }

        /// Reads a fingerprint.
        ///
        /// @return empty at the end of the piece, as in older checkpoints, which have no fingerprints
        public static Optional<OfPartition> read(ColumnReader in) throws IOException, InterruptedException {
            long members;
            try {
                members = in.readLong();
            } catch (EOFException e) {
                return Optional.empty();
            }
            return Optional.of(new OfPartition(
                    members,
                    new SourceFingerprint(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong())));
        }
    }

    /// Whether a program would find the same edges in both. Weights count only if its arithmetic rests on them.
    boolean hasEdgesOf(SourceFingerprint other, Needs needs) {
        return edges == other.edges && ends == other.ends && (weights == other.weights || !needs.weights());
    }

    /// Describes the difference from an earlier fingerprint.
    ///
    /// @return the description; empty if nothing has changed
    public Optional<String> changeSince(SourceFingerprint before) {
        if (equals(before)) {
            return Optional.empty();
        }
        if (edges != before.edges) {
            return Optional.of("it had " + before.edges + " edges, and has " + edges);
        }
        if (ends != before.ends) {
            return Optional.of("some of its " + edges + " edges are between other vertices");
        }
        return Optional.of(
                vertices == before.vertices && ids == before.ids
                        ? "some of its " + edges + " edges have other weights"
                        : "it names other vertices");
    }

    /// Computes the fingerprint of a source during one scan, by one thread.
    static final class Recorder implements GraphSource {
        private final GraphSource source;
        private long vertices;
        private long ids;
        private long edges;
        private long ends;
        private long weights;

        Recorder(GraphSource source) {
            this.source = source;
            if (source instanceof InterruptibleSource(GraphCopy copy)) {
                ids = copy.hashOfTexts(); // other texts may have the same numbers
            }
        }

        SourceFingerprint fingerprint() {
            return new SourceFingerprint(vertices, ids, edges, ends, weights);
        }

        @Override
        public boolean directed() {
            return source.directed();
        }

        @Override
        public boolean weighted() {
            return source.weighted();
        }

        @Override
        public boolean simple() {
            return source.simple();
        }

        @Override
        public boolean edgesNameVertices() {
            return source.edgesNameVertices();
        }

        @Override
        public void scanVertices(VertexConsumer consumer) throws IOException {
            source.scanVertices(id -> {
                vertices++;
                ids += mix(id * ODD);
                consumer.vertex(id);
            });
        }

        @Override
        public void scanEdges(EdgeConsumer consumer) throws IOException {
            source.scanEdges(recording(consumer));
        }

        EdgeConsumer recording(EdgeConsumer consumer) {
            boolean directed = directed();
            return (from, to, weight) -> {
                // An undirected edge has the same hash, whichever end is named first.
                long hash = mix(directed ? from * ODD + to : mix(from * ODD) + mix(to * ODD));
                edges++;
                ends += hash;
                weights += mix(hash ^ Double.doubleToLongBits(weight));
                consumer.edge(from, to, weight);
            };
        }

        @Override
        public String toString() {
            return Descriptions.of(source);
        }
    }
}
