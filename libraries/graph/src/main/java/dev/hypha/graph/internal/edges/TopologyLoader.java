package dev.hypha.graph.internal.edges;

import dev.hypha.graph.Direction;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.Partitioner;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.Failures;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.spi.RowBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Scans a source and keeps one worker's part of it: the first scan counts the length of rows, the second one fills
/// them.
///
/// While loading, each vertex or mirror takes 30 bytes more, and edges take none. But if there may be duplicate
/// edges, and the program does not read where edges lead, each edge takes 4 bytes more, and each end 20.
public final class TopologyLoader {
    private final GraphSource source;
    private final Assignment assignment;
    private final Needs needs;
    private final Partitioner.Division division;
    private final EdgeSpace space;
    private final boolean bothWays;
    private final Optional<EdgeExchange> exchange;
    private final boolean hasOnlyIncoming;

    /// Whether the tags of the received rows also show where edges lead; see [Topology#tagged].
    private final boolean tagged;

    /// Whether there may be duplicate edges, and the program keeps no rows in which they could be found.
    private final boolean mayRepeatEdges;

    private TopologyLoader(
            GraphSource source,
            Assignment assignment,
            Needs needs,
            Partitioner.Division division,
            EdgeSpace space,
            Optional<EdgeExchange> exchange) {
        this.exchange = exchange;
        this.hasOnlyIncoming = exchange.filter(it -> it.hasOnlyIncoming).isPresent();
        this.source = source;
        this.assignment = assignment;
        this.needs = needs;
        this.division = division;
        this.space = space;
        this.bothWays = EdgeRouter.bothWays(source, needs);
        this.tagged = bothWays && needs.neighbours();
        this.mayRepeatEdges = !needs.neighbours() && !source.simple() && !hasOnlyIncoming;
    }

    /// Loads the part of a source that one worker has.
    ///
    /// @param links if all workers load at the same time, and can exchange edges
    public static Topology load(
            GraphSource source,
            Partitioner partitioner,
            Assignment assignment,
            Needs needs,
            EdgeSpace space,
            Optional<Links> links) {
        try {
            if (source instanceof BucketEdges objects) {
                List<Topology> loaded = new ArrayList<>();
                objects.withCopies(copies -> loaded.add(load(copies, partitioner, assignment, needs, space, links)));
                return loaded.getFirst();
            }
            GraphSource scanned = new InterruptibleSource(source);
            Partitioner.Division division = partitioner.prepare(scanned, assignment.partitions());
            Optional<EdgeReader> files = EdgeReader.ofFiles(source);
            if (links.isPresent() && files.isPresent()) {
                try (EdgeExchange exchange = new EdgeExchange(files.get(), links.get(), assignment, needs, division)) {
                    if (exchange.read()) {
                        return new TopologyLoader(
                                        exchange.share, assignment, needs, division, space, Optional.of(exchange))
                                .load();
                    }
                } catch (UncheckedIOException e) {
                    throw e.getCause();
                }
            }
            return new TopologyLoader(scanned, assignment, needs, division, space, Optional.empty()).load();
        } catch (IOException e) {
            throw Failures.unreadable(Kind.SOURCE, "the graph cannot be read from " + Descriptions.of(source), e);
        }
    }

    private Topology load() throws IOException {
        SourceFingerprint.Recorder recorder = new SourceFingerprint.Recorder(source);
        Counter counter = new Counter(exchange.isPresent() ? source : recorder);
        if (!source.edgesNameVertices()) {
            recorder.scanVertices(id -> {
                if (counter.isMine(id)) {
                    counter.found.add(id);
                }
            });
        }
        counter.scan();
        if (hasOnlyIncoming) {
            exchange.orElseThrow().announce(counter.found.keys(), counter::number);
        }
        int[] starts = new int[assignment.partitions() + 1];
        long[] ids = sort(counter.found, starts);
        SourceFingerprint.Recorder again = new SourceFingerprint.Recorder(source);
        Filler filler = new Filler(exchange.isPresent() ? source : again, counter, starts, LongIndex.of(ids));
        filler.scan();
        if (!again.fingerprint().hasEdgesOf(recorder.fingerprint(), needs)) {
            throw EdgeTable.changed();
        }
        return filler.finish(
                ids, exchange.map(it -> it.fingerprint(recorder.fingerprint())).orElseGet(recorder::fingerprint));
    }

    /// Sorts vertices and mirrors by partition and id. Their positions are their final numbers.
    ///
    /// @param starts receives the first number of each partition
    /// @return the ids
    private long[] sort(LongIndex vertices, int[] starts) {
        for (int i = 0; i < vertices.size(); i++) {
            starts[division.partitionOf(vertices.key(i)) + 1]++;
        }
        for (int partition = 0; partition + 1 < starts.length; partition++) {
            starts[partition + 1] += starts[partition];
        }
        long[] ids = new long[vertices.size()];
        int[] next = starts.clone();
        for (int i = 0; i < ids.length; i++) {
            long id = vertices.key(i);
            ids[next[division.partitionOf(id)]++] = id;
        }
        for (int partition = 0; partition + 1 < starts.length; partition++) {
            Interruption.check();
            Arrays.sort(ids, starts[partition], starts[partition + 1]);
        }
        return ids;
    }

    /// Finds this worker's vertices and mirrors, and counts the length of rows.
    private final class Counter extends EdgeRouter {
        /// This worker's vertices, and mirrors, in the order in which they are found.
        private final LongIndex found = new LongIndex(1 << 10);

        private final RowCounts left = new RowCounts();
        private final RowCounts incoming = new RowCounts();
        private final RowCounts pushed = new RowCounts();
        private boolean floats = true;

        Counter(GraphSource scanned) {
            super(scanned, assignment, needs, division, hasOnlyIncoming);
        }

        @Override
        void loop(long id) {
            if (source.edgesNameVertices() && isMine(id)) {
                found.add(id);
            }
        }

        @Override
        int number(long id) {
            int number = found.find(id);
            return number >= 0 ? number : add(id);
        }

        private int add(long id) {
            if (!source.edgesNameVertices() && isMine(id)) {
                throw new GraphException(
                        Kind.SOURCE,
                        "an edge of " + Descriptions.of(source) + " has the end " + id
                                + ", which is no vertex; add it to the vertices, or leave their file away");
            }
            return found.add(id);
        }

        @Override
        void leave(int tail, long to, int head, double weight) {
            left.add(tail);
            floats &= (float) weight == weight;
        }

        @Override
        void collect(int receiver, int sender, double weight) {
            incoming.add(receiver);
            floats &= (float) weight == weight;
        }

        @Override
        void push(int sender, int receiver, double weight) {
            pushed.add(sender);
        }
    }

    /// Fills the tables that the program needs.
    private final class Filler extends EdgeRouter {
        private final int[] starts;
        private final LongIndex vertices;
        private final int[] outDegrees;
        private final @Nullable Edges collected;
        private final @Nullable Edges pushed;
        private final @Nullable Edges neighbours;

        /// The targets of edges that may be duplicates, only to count them; these targets have separate
        /// numbers.
        private final @Nullable Edges forDegrees;

        private final LongIndex endsForDegrees = new LongIndex(16);

        Filler(GraphSource scanned, Counter counter, int[] starts, LongIndex vertices) throws IOException {
            super(scanned, assignment, needs, division, hasOnlyIncoming);
            this.starts = starts;
            this.vertices = vertices;
            int[] numbers = new int[vertices.size()];
            Arrays.setAll(numbers, first -> vertices.find(counter.found.key(first)));
            outDegrees = counter.left.renumbered(numbers);
            boolean both = needs.direction() == Direction.BOTH;
            boolean weighted = needs.weights() || (needs.neighbours() && both && source.weighted());
            collected = table(
                    needs.collects() || both,
                    counter.incoming.renumbered(numbers),
                    new EdgeLayout.Shape(
                            weighted, counter.floats, !source.simple(), bothWays && !tagged, needs.pulls()));
            pushed =
                    table(needs.pushes() && !both, counter.pushed.renumbered(numbers), shape(counter, needs.weights()));
            neighbours = table(needs.neighbours() && !both, outDegrees, shape(counter, source.weighted()));
            forDegrees = table(mayRepeatEdges, outDegrees, shape(counter, false));
        }

        private EdgeLayout.Shape shape(Counter counter, boolean weighted) {
            return EdgeLayout.Shape.plain(weighted, counter.floats, !source.simple());
        }

        private @Nullable Edges table(boolean needed, int[] counts, EdgeLayout.Shape shape) throws IOException {
            return needed ? space.edges(new EdgeLayout(starts, counts, shape)) : null;
        }

        @Override
        void loop(long id) {}

        @Override
        int number(long id) {
            int number = vertices.find(id);
            if (number < 0) {
                throw EdgeTable.changed();
            }
            return number;
        }

        @Override
        void leave(int tail, long to, int head, double weight) throws IOException {
            if (neighbours != null) {
                neighbours.add(tail, head, weight);
            } else if (forDegrees != null) {
                forDegrees.add(tail, endsForDegrees.add(to), 1);
            }
        }

        @Override
        void collect(int receiver, int sender, double weight) throws IOException {
            if (collected != null) {
                collected.add(receiver, sender, weight);
            }
        }

        @Override
        void push(int sender, int receiver, double weight) throws IOException {
            if (pushed != null) {
                pushed.add(sender, receiver, weight);
            }
        }

        Topology finish(long[] ids, SourceFingerprint fingerprint) throws IOException {
            boolean both = needs.direction() == Direction.BOTH;
            @Nullable Rows incoming = collected == null ? null : collected.rows();
            @Nullable Rows leads = neighbours == null ? null : neighbours.rows();
            if (needs.neighbours() && both) {
                leads = incoming;
            }
            @Nullable Rows pushes = pushed == null ? null : pushed.rows();
            if (needs.pushes() && both) {
                pushes = incoming;
            }
            long scanned = Arrays.stream(outDegrees).asLongStream().sum();
            int[] distinct = forDegrees == null ? outDegrees : forDegrees.distinctDegrees();
            if (leads != null) {
                countOutDegrees(leads, distinct);
            } else if (hasOnlyIncoming) {
                distinct = exchange.orElseThrow()
                        .outDegrees(
                                vertices,
                                pushes == null
                                        ? references(Objects.requireNonNull(incoming))
                                        : IntStream.range(0, ids.length)
                                                .map(pushes::degree)
                                                .toArray());
            }
            return new Topology(
                    assignment, division, fingerprint, starts, ids, distinct, incoming, pushes, leads, tagged, scanned);
        }

        /// Counts how often each vertex is an entry.
        private int[] references(Rows rows) {
            int[] counts = new int[vertices.size()];
            for (int partition : assignment.mine()) {
                for (Rows.Scan scan = rows.scan(starts[partition], starts[partition + 1]); scan.next(); ) {
                    RowBlock block = scan.block();
                    int[] targets = block.targets();
                    for (int i = block.from(block.begin()), end = block.from(block.end()); i < end; i++) {
                        counts[targets[i]]++;
                    }
                }
            }
            int[] places = rows.places();
            return places == null
                    ? counts
                    : Arrays.stream(places).map(place -> counts[place]).toArray();
        }

        /// Counts the edges that leave each vertex, where they are kept.
        private void countOutDegrees(Rows leads, int[] degrees) {
            for (int partition : assignment.mine()) {
                Rows.Scan scan = leads.scan(starts[partition], starts[partition + 1]);
                while (scan.next()) {
                    Interruption.check();
                    RowBlock block = scan.block();
                    for (int vertex = block.begin(); vertex < block.end(); vertex++) {
                        degrees[vertex] = tagged ? tags(block, vertex) : block.to(vertex) - block.from(vertex);
                    }
                }
            }
        }

        private static int tags(RowBlock block, int vertex) {
            int count = 0;
            for (int i = block.from(vertex); i < block.to(vertex); i++) {
                count += block.targets()[i] & 1;
            }
            return count;
        }
    }
}
