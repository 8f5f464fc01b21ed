package dev.hypha.graph;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.algorithms.CustomPageRank;
import dev.hypha.graph.algorithms.PathTree;
import dev.hypha.graph.algorithms.ShortestPaths;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.edges.EdgeSpace;
import dev.hypha.graph.internal.edges.SameGraph;
import dev.hypha.graph.internal.edges.SharedPartitioner;
import dev.hypha.graph.internal.edges.SourceWarnings;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.internal.edges.TopologyLoader;
import dev.hypha.graph.internal.edges.UnreadIds;
import dev.hypha.graph.internal.engine.Driver;
import dev.hypha.graph.internal.engine.DriverLoop;
import dev.hypha.graph.internal.engine.IgnoredWeights;
import dev.hypha.graph.internal.engine.JobListener;
import dev.hypha.graph.internal.engine.LocalPool;
import dev.hypha.graph.internal.engine.Worker;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Describes one run of a program over a graph, with workers in this process. [#run] may be called again.
///
/// ```java
/// JobResult result = GraphJob.of(EdgeListSource.of(Path.of("web.e.gz")), new PageRank(0.85, 20))
///         .workers(4)
///         .sink(FileSink.into(Path.of("ranks")))
///         .run();
/// ```
///
/// Not thread safe; the jobs that it starts are independent of it.
public final class GraphJob {
    private static final Logger LOG = LoggerFactory.getLogger(GraphJob.class);
    private static final int RECOVERIES_MAX = 10;

    private final GraphSource source;
    private final Function<VertexIds, GraphProgram> programs;

    /// For the plan and the driver, which do not read the graph.
    private final GraphProgram program;

    private GraphSink sink = GraphSink.none();
    private Partitioner partitioner = new SharedPartitioner(Partitioner.hash());
    private int workers = 1;
    private int partitions;
    private int superstepsMax = Integer.MAX_VALUE;
    private int checkpointEvery;
    private Optional<CheckpointCatalog> catalog = Optional.empty();
    private Consumer<JobProgress> listener = progress -> {};
    private LocalPool.Faults faults = LocalPool.Faults.NONE;
    private Worker.Topologies topologies;
    private Worker.Spaces spaces = Worker.Spaces.MEMORY;

    /// The classes of programs that were said to ignore weights. A session may run thousands of jobs.
    private Set<Class<?>> warned = ConcurrentHashMap.newKeySet();

    private GraphJob(GraphSource source, Function<VertexIds, GraphProgram> programs) {
        this.source = source;
        this.program = programs.apply(UnreadIds.of(source));
        this.programs = UnreadIds.hasTextIds(source) ? programs : _ -> program;
        this.topologies = (scanned, assignment, needs, space, links) -> {
            Topology part = TopologyLoader.load(scanned, partitioner, assignment, needs, space, Optional.of(links));
            SameGraph.requireInProcess(scanned, part, needs, links);
            return part;
        };
    }

    /// Begins a description with the defaults: one worker, hash partitions, no checkpoints, and results are
    /// discarded.
    ///
    /// @param source the graph
    /// @param program the program that its vertices run
    /// @return the job
    public static GraphJob of(GraphSource source, GraphProgram program) {
        boolean namesVertices = program instanceof BreadthFirstSearch
                || program instanceof ShortestPaths
                || program instanceof PathTree
                || (program instanceof CustomPageRank ranks && ranks.hasSeeds());
        if (namesVertices && UnreadIds.hasTextIds(source)) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    Descriptions.of(program) + " names a vertex by a number, and the ids of " + Descriptions.of(source)
                            + " are texts; give the job a function such as"
                            + " ids -> new BreadthFirstSearch(ids.numberOf(\"alice\"))");
        }
        return new GraphJob(source, _ -> program);
    }

    /// As [#of(GraphSource, GraphProgram)], for a program whose parameters name vertices of a [TextIdSource].
    ///
    /// @param source the graph
    /// @param program creates the program, as in `ids -> new ShortestPaths(ids.numberOf("Lisbon"))`. It is called
    ///     several times, at first with ids whose numbers have no meaning
    /// @return the job
    public static GraphJob of(GraphSource source, Function<VertexIds, GraphProgram> program) {
        return new GraphJob(source, program);
    }

    /// Sets the destination of the results.
    ///
    /// @param to the sink
    /// @return this
    public GraphJob sink(GraphSink to) {
        sink = to;
        return this;
    }

    /// Sets the number of worker threads. Each has its own partitions.
    ///
    /// @param count at least 1
    /// @return this
    public GraphJob workers(int count) {
        workers = atLeast(1, count, "workers");
        return this;
    }

    /// Sets the number of partitions; by default one for each worker. A job that continues from a checkpoint must
    /// have the same number of partitions as before.
    ///
    /// @param count at least 1
    /// @return this
    public GraphJob partitions(int count) {
        partitions = atLeast(1, count, "partitions");
        return this;
    }

    /// Sets how the graph is divided into partitions.
    ///
    /// @param by the partitioner
    /// @return this
    public GraphJob partitioner(Partitioner by) {
        partitioner = new SharedPartitioner(by);
        return this;
    }

    /// Limits the number of supersteps, whatever the program says.
    ///
    /// @param count at least 0
    /// @return this
    public GraphJob superstepsMax(int count) {
        superstepsMax = atLeast(0, count, "superstepsMax");
        return this;
    }

    /// Keeps edges outside of memory, so that graphs may be larger; the values of vertices stay in memory.
    ///
    /// @param type the name of a [dev.hypha.graph.spi.RowStoreProvider] on the class path, such as `rocksdb`
    /// @param directory a directory on a local disk that only this job uses; emptied before and after the job
    /// @return this
    public GraphJob state(String type, Path directory) {
        spaces = worker -> EdgeSpace.open(type, directory.resolve("worker-" + worker));
        return this;
    }

    /// Enables checkpoints. A job whose scope has checkpoints continues from the last one. They are deleted when
    /// the job succeeds. The job fails if they belong to another graph or class of program, or to a relaxation with
    /// other simple parameters. If anything else [differs][GraphProgram#changeableParameters], it starts anew.
    ///
    /// @param store stores the checkpoints; the caller closes it
    /// @param scope the job's name within the store, such as `graph/ranks`
    /// @param every the number of supersteps between checkpoints, at least 1
    /// @return this
    public GraphJob checkpoints(CheckpointStore store, String scope, int every) {
        catalog = Optional.of(new CheckpointCatalog(store, scope));
        checkpointEvery = atLeast(1, every, "checkpoints every");
        return this;
    }

    /// Sets a listener that receives the job's progress, on the job's thread, whenever it changes.
    ///
    /// @param receiver must return soon
    /// @return this
    public GraphJob listener(Consumer<JobProgress> receiver) {
        listener = receiver;
        return this;
    }

    GraphJob faults(LocalPool.Faults injected) {
        faults = injected;
        return this;
    }

    GraphJob sharingWarnings(Set<Class<?>> ofSession) {
        warned = ofSession;
        return this;
    }

    GraphJob topologies(Worker.Topologies loaded) {
        topologies = loaded;
        return this;
    }

    private static int atLeast(int least, int count, String what) {
        if (count < least) {
            throw new GraphException(Kind.SPECIFICATION, what + " must be at least " + least + ", was " + count);
        }
        return count;
    }

    /// Plans the job as described so far. Nothing is read or started.
    ///
    /// @return the plan that [#run] and [#start] follow
    /// @throws GraphException if there are fewer partitions than workers
    public ExecutionPlan plan() {
        int divided = partitions == 0 ? workers : partitions;
        if (divided < workers) {
            throw new GraphException(
                    Kind.SPECIFICATION, workers + " workers need at least as many partitions, were " + divided);
        }
        return ExecutionPlan.of(
                Optional.empty(),
                new ExecutionPlan.Parts(
                        program,
                        Descriptions.of(program),
                        "partitions of " + Descriptions.of(source),
                        "a sink of this process"),
                new ExecutionPlan.Numbers(divided, workers, superstepsMax, checkpointEvery));
    }

    /// Runs the job to its end.
    ///
    /// @return the statistics of the job
    /// @throws GraphException if it fails
    /// @throws InterruptedException if interrupted; the job is then stopped
    public JobResult run() throws InterruptedException {
        return loop(listener::accept).run();
    }

    /// Starts the job on its own thread.
    ///
    /// @return the running job, to observe, pause, cancel and join it
    public RunningJob start() {
        return new RunningJob(this::loop, listener);
    }

    private DriverLoop loop(JobListener jobListener) {
        ExecutionPlan plan = plan();
        SourceWarnings.of(source).forEach(LOG::warn);
        IgnoredWeights.warning(source, program)
                .filter(_ -> warned.add(program.getClass()))
                .ifPresent(LOG::warn);
        Worker.Job job = new Worker.Job(source, programs, sink, topologies, spaces);
        LocalPool pool = new LocalPool(job, plan, catalog, faults);
        Driver driver = new Driver(program, plan.supersteps(), plan.checkpointEvery(), RECOVERIES_MAX);
        return new DriverLoop(driver, pool, plan.owners().size(), catalog, jobListener)
                .requiringProgram(program)
                .failingBefore(faults::driverDies);
    }
}
