package dev.hypha.graph;

import dev.hypha.DistributedRuntime;
import dev.hypha.Placement;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitPart;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.graph.internal.edges.UnreadIds;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A job as data, which can be written to a file, sent to a cluster, and run there by any node.
///
/// @param name the name of the job and its checkpoints: letters, digits, `-`, `_` and `.`, at most 64
/// @param source `type` and the options of that type: `edges` (`path`, `vertices`, `ids`), `query` (`query`,
///     `tables.NAME`, `ids`), `graphalytics` (`path`), `rmat` (`scale`, `edge-factor`, `seed`), or that of a
///     [SourceProvider]
/// @param schema the kind of the graph
/// @param algorithm the name of a program: `bfs`, `cdlp`, `lcc`, `pagerank`, `scc`, `sssp`, `triangles`, `wcc`, or
///     of an [AlgorithmProvider]
/// @param parameters the parameters of the program
/// @param sink `type` `files` with `path`, `none`, or that of a [SinkProvider]
/// @param execution how the job is distributed
/// @param checkpoint when and where the job's state is stored
/// @param state where workers keep the edges
public record JobSpec(
        String name,
        Map<String, String> source,
        Schema schema,
        String algorithm,
        Map<String, String> parameters,
        Map<String, String> sink,
        Execution execution,
        Checkpointing checkpoint,
        State state) {
    private static final String TYPE = "type";
    private static final String PATH = "path";

    /// The distribution of a job over workers.
    ///
    /// @param workers the number of workers, at least 1
    /// @param workersPerNode the maximum number of workers on one node, at least 1
    /// @param partitions the number of partitions of the graph, at least as many as workers
    /// @param partitioner `hash`, `range`, `edge-balanced`, or the name of a [PartitionerProvider]
    /// @param supersteps the maximum number of supersteps
    /// @param selector the nodes that may run workers, as in [dev.hypha.Placement#selecting]; empty for all nodes
    public record Execution(
            int workers, int workersPerNode, int partitions, String partitioner, int supersteps, String selector) {
        /// Checks the numbers.
        public Execution {
            Problems problems = new Problems();
            problems.check(workers >= 1, "execution.workers is at least 1, was " + workers);
            problems.check(workersPerNode >= 1, "execution.workers-per-node is at least 1, was " + workersPerNode);
            problems.check(
                    partitions >= workers,
                    "execution.partitions is at least the number of workers, " + workers + ", was " + partitions);
            problems.check(supersteps >= 0, "execution.supersteps is at least 0, was " + supersteps);
            String divides = partitioner;
            String selects = selector;
            problems.of("execution.partitioner", () -> Partitioner.of(divides));
            problems.of("execution.selector", () -> placement(selects));
            problems.refuse();
        }

        private static Placement placement(String selector) {
            try {
                return selector.isEmpty() ? Placement.ANY : Placement.selecting(selector);
            } catch (IllegalArgumentException e) {
                throw new GraphException(
                        Kind.SPECIFICATION, "execution.selector selects no nodes, was '" + selector + "'", e);
            }
        }

        /// An execution with one worker on each node, and four hash partitions for each worker.
        ///
        /// @param workers the number of workers
        /// @return the execution
        public static Execution of(int workers) {
            return new Execution(workers, 1, 4 * workers, "hash", Integer.MAX_VALUE, "");
        }
    }

    /// When and where a job's state is stored.
    ///
    /// @param every the number of supersteps between checkpoints; 0 for no checkpoints
    /// @param store the name of a [dev.hypha.checkpoint.CheckpointStore] that all nodes reach, such as `file`
    /// @param options the options of the store
    public record Checkpointing(int every, String store, Map<String, String> options) {
        /// No checkpoints.
        public static final Checkpointing NONE = new Checkpointing(0, "", Map.of());

        /// Checks the number.
        public Checkpointing {
            Problems problems = new Problems();
            problems.check(every >= 0, "checkpoint.every is at least 0, was " + every);
            problems.check(
                    every == 0 || !store.isEmpty(),
                    "checkpoint.store is missing; it names where checkpoints go, such as file");
            problems.refuse();
            options = Map.copyOf(options);
        }
    }

    /// Where workers keep the edges of their vertices. The values of vertices are always in memory.
    ///
    /// @param type `memory`, or the name of a [dev.hypha.graph.spi.RowStoreProvider] that nodes have, such as
    ///     `rocksdb`
    /// @param path a directory on a local disk of each node, for data that is not in memory; empty for a
    ///     directory below that of temporary files. A worker's data there is deleted when the worker ends, or
    ///     when the next worker starts
    public record State(String type, String path) {
        /// Keeps all data in memory.
        public static final State MEMORY = new State("memory", "");

        /// Checks the name.
        public State {
            Problems problems = new Problems();
            problems.check(
                    type.matches("[a-z0-9-]{1,32}"),
                    "state.type is memory, or the name of a store such as rocksdb, was '" + type + "'");
            problems.check(
                    path.isEmpty() || !type.equals("memory"),
                    "state.path is for stores on a disk, and state.type is memory");
            problems.check(
                    !path.isEmpty() || type.equals("memory"),
                    "state.path is needed: the folder on each node's disk for the state of type '" + type + "'");
            problems.refuse();
        }
    }

    /// The kind of a graph.
    ///
    /// @param directed whether edges have a direction; if not, each edge is in the source once
    /// @param weighted whether edges have weights, which are 64-bit floating-point numbers (IEEE 754)
    public record Schema(boolean directed, boolean weighted) {
        /// Directed, without weights.
        public static final Schema PLAIN = new Schema(true, false);
    }

    /// Checks everything that can be checked without reading the graph.
    public JobSpec {
        Problems problems = new Problems();
        problems.check(
                name.matches("[A-Za-z0-9_.-]{1,64}"),
                "name is 1 to 64 letters, digits, hyphens, underscores and dots, was '" + name + "'");
        Map<String, String> from = Map.copyOf(source);
        Map<String, String> with = Map.copyOf(parameters);
        Map<String, String> to = Map.copyOf(sink);
        String which = algorithm;
        Schema graph = schema;
        VertexIds ids = problems.of("source", () -> Sources.of(from, graph))
                .map(UnreadIds::of)
                .orElseGet(() -> "text".equals(from.get("ids")) ? UnreadIds.TEXTS : VertexIds.NUMBERS);
        if (Algorithms.unitOf(which).isEmpty()) {
            problems.of("algorithm", () -> Algorithms.create(which, with, ids, _ -> {}))
                    .ifPresent(program -> problems.check(
                            graph.weighted() || !Needs.requiresWeights(program),
                            "graph.weighted is false, and " + which + " needs weights"));
        }
        problems.of("sink", () -> Sinks.of(to));
        problems.refuse();
        source = from;
        parameters = with;
        sink = to;
    }

    /// The same job with the version of its algorithm's unit, which it keeps.
    JobSpec pinned(DistributedRuntime runtime) throws InterruptedException {
        Optional<UnitPart> part = Algorithms.unitOf(algorithm);
        if (part.isEmpty()) {
            return this;
        }
        try {
            String version = NodeBridge.of(runtime).units().versionOf(part.get().unit());
            String pinned = version + "/" + part.get().name();
            return new JobSpec(name, source, schema, pinned, parameters, sink, execution, checkpoint, state);
        } catch (IllegalStateException e) {
            throw new GraphException(Kind.SPECIFICATION, "algorithm.name is '" + algorithm + "': " + e.getMessage(), e);
        }
    }

    /// Opens the graph's source.
    ///
    /// @return a new source
    GraphSource openSource() {
        return Sources.of(source, schema);
    }

    /// Creates the program without reading the graph.
    GraphProgram openProgram() {
        return openProgram(UnreadIds.of(openSource()));
    }

    /// Creates the program.
    ///
    /// @return a new program
    GraphProgram openProgram(VertexIds ids) {
        return openProgram(ids, _ -> {});
    }

    /// Creates the program, and passes on what is doubtful about the use of its parameters.
    GraphProgram openProgram(VertexIds ids, Consumer<String> warnings) {
        return Algorithms.create(algorithm, parameters, ids, warnings);
    }

    /// Opens the destination of the results.
    ///
    /// @return a new sink
    GraphSink openSink() {
        return Sinks.of(sink);
    }

    /// Begins a description with the defaults: one worker, no checkpoints, and results are discarded.
    ///
    /// @param name the job's name
    /// @return a builder
    public static Builder named(String name) {
        return new Builder(name);
    }

    /// Builds a job's description step by step. Not thread safe.
    public static final class Builder {
        private final String name;
        private Map<String, String> source = Map.of();
        private Schema schema = Schema.PLAIN;
        private Optional<String> algorithm = Optional.empty();
        private Map<String, String> parameters = Map.of();
        private Map<String, String> sink = Map.of(TYPE, "none");
        private Execution execution = Execution.of(1);
        private Checkpointing checkpoint = Checkpointing.NONE;
        private State state = State.MEMORY;

        private Builder(String name) {
            this.name = name;
        }

        /// Sets the graph's source.
        ///
        /// @param type `edges`, `query`, `graphalytics`, `rmat`, or that of a [SourceProvider]
        /// @param options the options of that type
        /// @return this
        public Builder source(String type, Map<String, String> options) {
            source = withType(type, options);
            return this;
        }

        /// Sets the kind of the graph.
        ///
        /// @param graph directed or not, with weights or without
        /// @return this
        public Builder schema(Schema graph) {
            schema = graph;
            return this;
        }

        /// Sets the algorithm.
        ///
        /// @param algorithmName the program's name
        /// @param options its parameters
        /// @return this
        public Builder algorithm(String algorithmName, Map<String, String> options) {
            algorithm = Optional.of(algorithmName);
            parameters = options;
            return this;
        }

        /// Sets the destination of the results, such as that of a [SinkProvider].
        ///
        /// @param type its name
        /// @param options its options
        /// @return this
        public Builder sink(String type, Map<String, String> options) {
            sink = withType(type, options);
            return this;
        }

        /// Writes the results to files.
        ///
        /// @param directory gets a file for each partition; all nodes must have access to it
        /// @return this
        public Builder files(Path directory) {
            sink = withType("files", Map.of(PATH, directory.toString()));
            return this;
        }

        /// Writes the results to objects.
        ///
        /// @param prefix such as `s3://bucket/ranks`; gets an object for each partition
        /// @return this
        public Builder objects(String prefix) {
            sink = withType("files", Map.of(PATH, prefix));
            return this;
        }

        /// Sets how the job is distributed.
        ///
        /// @param how workers, partitions and limits
        /// @return this
        public Builder execution(Execution how) {
            execution = how;
            return this;
        }

        /// Sets when and where the job's state is stored.
        ///
        /// @param policy the policy
        /// @return this
        public Builder checkpoint(Checkpointing policy) {
            checkpoint = policy;
            return this;
        }

        /// Sets where workers keep the edges.
        ///
        /// @param where memory, or a store on a disk
        /// @return this
        public Builder state(State where) {
            state = where;
            return this;
        }

        private static Map<String, String> withType(String type, Map<String, String> options) {
            Map<String, String> all = new HashMap<>(options);
            all.put(TYPE, type);
            return all;
        }

        /// Builds the job.
        ///
        /// @return the job
        /// @throws GraphException if something is missing or invalid, with its path
        public JobSpec build() {
            String program =
                    algorithm.orElseThrow(() -> new GraphException(Kind.SPECIFICATION, "algorithm.name is missing"));
            return new JobSpec(name, source, schema, program, parameters, sink, execution, checkpoint, state);
        }
    }
}
