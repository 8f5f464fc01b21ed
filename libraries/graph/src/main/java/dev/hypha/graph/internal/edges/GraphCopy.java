package dev.hypha.graph.internal.edges;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.GraphSource.EdgeConsumer;
import dev.hypha.graph.GraphSource.VertexConsumer;
import dev.hypha.graph.TextIdSource;
import dev.hypha.graph.VertexIds;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.Failures;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.Warnings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/// One scan of a source that [needs a copy][GraphSource#needsCopy], in temporary files, with numbers for its text ids.
/// Any thread may scan it.
public final class GraphCopy implements GraphSource, AutoCloseable {
    private final GraphSource source;
    private final boolean hasTextIds;
    private final boolean hasWeights;

    /// The `long`s of an edge.
    private final int width;

    /// The numbers of the ends of each edge, and the bits of its weight if there are any. The numbers of two texts
    /// share a `long`.
    private final ScratchFile edges = new ScratchFile();

    private final ScratchFile vertices = new ScratchFile();
    private final TextDictionary texts = new TextDictionary();
    private final List<String> notes = new ArrayList<>();

    private GraphCopy(GraphSource source) {
        this.source = source;
        this.hasTextIds = source instanceof TextIdSource;
        this.hasWeights = source.weighted();
        this.width = (hasTextIds ? 1 : 2) + (hasWeights ? 1 : 0);
    }

    /// Scans a source on this thread.
    public static GraphCopy of(GraphSource source) {
        GraphCopy copy = new GraphCopy(source);
        try {
            copy.read();
            return copy;
        } catch (IOException e) {
            copy.close();
            throw Failures.unreadable(Kind.SOURCE, "the graph cannot be read from " + Descriptions.of(source), e);
        } catch (RuntimeException | Error e) {
            copy.close();
            throw e;
        }
    }

    /// Lets the first worker scan a source, and gives each its copy. Needs all workers.
    public static GraphCopy ofFirstWorker(GraphSource source, Links links, Assignment assignment)
            throws IOException, InterruptedException {
        GraphCopy copy = assignment.worker() == 0 ? of(source) : new GraphCopy(source);
        try {
            if (assignment.workers() > 1) {
                for (ScratchFile file : List.of(copy.edges, copy.vertices, copy.texts.entries, copy.texts.order)) {
                    file.takeFromFirstWorker(links, assignment);
                }
            }
            return copy;
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            copy.close();
            throw e;
        }
    }

    private void read() throws IOException {
        if (!(source instanceof TextIdSource named)) {
            if (!source.edgesNameVertices()) {
                source.scanVertices(vertices::add);
            }
            source.scanEdges(new Numbers());
            return;
        }
        try (TextIndex index = new TextIndex(texts)) {
            Texts consumer = new Texts(index, named.edgesNameVertices());
            named.scanTexts(consumer);
            consumer.addWaiting();
            LongUnaryOperator numbers = index.sort();
            for (long at = 0; at < edges.count(); at += width) {
                setEnds(at, numbers.applyAsLong(from(at)), numbers.applyAsLong(to(at)));
            }
        }
    }

    private void setEnds(long at, long from, long to) {
        if (hasTextIds) {
            edges.set(at, from << Integer.SIZE | to);
        } else {
            edges.set(at, from);
            edges.set(at + 1, to);
        }
    }

    private long from(long at) {
        return hasTextIds ? edges.get(at) >>> Integer.SIZE : edges.get(at);
    }

    private long to(long at) {
        return hasTextIds ? (int) edges.get(at) : edges.get(at + 1);
    }

    private class Numbers implements EdgeConsumer, SourceNotes {
        private int seen;

        @Override
        public void edge(long from, long to, double weight) {
            if (++seen % Interruption.BLOCK == 0) {
                Interruption.check();
            }
            long at = edges.grow(width);
            setEnds(at, from, to);
            if (hasWeights) {
                edges.set(at + width - 1, Double.doubleToRawLongBits(weight));
            }
        }

        @Override
        public void note(String note) {
            notes.add(Warnings.SOURCE + " " + note);
        }
    }

    private final class Texts extends Numbers implements TextIdSource.TextConsumer {
        private final TextIndex index;
        private final boolean edgesNameVertices;

        // The edges that wait to be added.
        private final byte[][] ends = new byte[TextIndex.BATCH][];
        private final double[] weights = new double[TextIndex.BATCH / 2];
        private int waiting;

        Texts(TextIndex index, boolean edgesNameVertices) {
            this.index = index;
            this.edgesNameVertices = edgesNameVertices;
        }

        @Override
        public void vertex(String id) {
            Interruption.check();
            var _ = index.arrivalOf(TextIndex.bytesOf(id), true);
        }

        @Override
        public void edge(String from, String to, double weight) {
            ends[2 * waiting] = TextIndex.bytesOf(from);
            ends[2 * waiting + 1] = TextIndex.bytesOf(to);
            weights[waiting++] = weight;
            if (waiting == weights.length) {
                addWaiting();
            }
        }

        void addWaiting() {
            index.prefetch(ends, 2 * waiting);
            for (int at = 0; at < waiting; at++) {
                edge(endOf(2 * at), endOf(2 * at + 1), weights[at]);
            }
            waiting = 0;
        }

        private int endOf(int position) {
            byte[] id = ends[position];
            int arrival = index.arrivalOfFetched(id, position, edgesNameVertices);
            if (arrival == TextIndex.ABSENT) {
                throw new GraphException(
                        Kind.SOURCE,
                        "an edge of " + Descriptions.of(source) + " has the end '" + new String(id, UTF_8)
                                + "', which is no vertex; add it to the vertices, or leave their file away");
            }
            return arrival;
        }
    }

    /// The warnings of the scan; only the worker that has made it has them.
    public List<String> notes() {
        return List.copyOf(notes);
    }

    public boolean hasTextIds() {
        return hasTextIds;
    }

    /// Valid until the copy is closed.
    public VertexIds ids() {
        return hasTextIds() ? texts : VertexIds.NUMBERS;
    }

    /// 0 if the ids are numbers.
    public long hashOfTexts() {
        return texts.hash();
    }

    @Override
    public boolean directed() {
        return source.directed();
    }

    @Override
    public boolean weighted() {
        return hasWeights;
    }

    @Override
    public boolean simple() {
        return source.simple();
    }

    @Override
    public boolean edgesNameVertices() {
        return !hasTextIds() && source.edgesNameVertices();
    }

    @Override
    public void scanVertices(VertexConsumer consumer) {
        for (long number = 0; number < texts.size(); number++) {
            consumer.vertex(number);
        }
        for (long at = 0; at < vertices.count(); at++) {
            consumer.vertex(vertices.get(at));
        }
        if (edgesNameVertices()) {
            scanEdges((from, to, _) -> {
                consumer.vertex(from);
                consumer.vertex(to);
            });
        }
    }

    @Override
    public void scanEdges(EdgeConsumer consumer) {
        for (long at = 0; at < edges.count(); at += width) {
            consumer.edge(from(at), to(at), hasWeights ? Double.longBitsToDouble(edges.get(at + width - 1)) : 1);
        }
    }

    /// Frees all but the texts. Nothing may be scanned afterwards.
    public void dropEdges() {
        edges.close();
        vertices.close();
    }

    @Override
    public void close() {
        dropEdges();
        texts.close();
    }

    @Override
    public String toString() {
        return Descriptions.of(source);
    }
}
