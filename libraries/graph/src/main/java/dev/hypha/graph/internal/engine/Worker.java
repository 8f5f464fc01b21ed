package dev.hypha.graph.internal.engine;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.Command;
import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.Report;
import dev.hypha.graph.StoredPiece;
import dev.hypha.graph.VertexIds;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.EdgeSpace;
import dev.hypha.graph.internal.edges.GraphCopy;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.graph.internal.edges.SourceFingerprint;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.internal.edges.UnreadIds;
import dev.hypha.graph.internal.shards.Shard;
import dev.hypha.jobs.internal.StorePatience;
import dev.hypha.spi.internal.ObjectStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs the driver's commands for one worker's partitions, in one execution of a job. Uses one thread, and
/// another one that stores checkpoints.
public final class Worker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    private final Job job;
    private final Run run;
    private final Assignment assignment;
    private final Links links;
    private final Optional<CheckpointCatalog> catalog;
    private final Consumer<Report> reports;
    private @Nullable SnapshotWriter writer;
    private @Nullable Shard shard;
    private @Nullable GraphCopy copy;
    private @Nullable ResultOutput output;
    private EdgeSpace space = EdgeSpace.MEMORY;
    private long vertexCount;

    /// The parts that all workers of a job share.
    ///
    /// @param source the graph
    /// @param programs creates the program that vertices run
    /// @param sink the destination of the results
    /// @param topologies loads a part of the graph
    /// @param spaces opens the place where edges are kept
    public record Job(
            GraphSource source,
            Function<VertexIds, GraphProgram> programs,
            GraphSink sink,
            Topologies topologies,
            Spaces spaces) {}

    /// One execution of a job.
    ///
    /// @param job a unique name of the job
    /// @param name a unique name of the execution
    /// @param hasOlderWorkers whether some workers know no exchanges but those of loading and of supersteps
    public record Run(String job, String name, boolean hasOlderWorkers) {}

    /// Loads the parts of a graph for workers.
    @FunctionalInterface
    public interface Topologies {
        Topology load(GraphSource source, Assignment assignment, Needs needs, EdgeSpace space, Links links);
    }

    /// Opens the place for a worker's edges.
    @FunctionalInterface
    public interface Spaces {
        /// Keeps edges in memory.
        Spaces MEMORY = worker -> EdgeSpace.MEMORY;

        EdgeSpace open(int worker) throws IOException;
    }

    /// Creates a worker that has not loaded anything yet.
    ///
    /// @param job the parts that all its workers share
    /// @param run the execution
    /// @param assignment the assignment of partitions
    /// @param links the connections to the other workers
    /// @param catalog the catalog of checkpoints, if the job makes any
    /// @param reports receives the outcome of checkpoints, on another thread
    public Worker(
            Job job,
            Run run,
            Assignment assignment,
            Links links,
            Optional<CheckpointCatalog> catalog,
            Consumer<Report> reports) {
        this.job = job;
        this.run = run;
        this.assignment = assignment;
        this.links = links;
        this.catalog = catalog;
        this.reports = reports;
    }

    /// Performs a command.
    ///
    /// @return the report; empty for a checkpoint, which is reported later
    /// @throws InterruptedException if this thread is interrupted, whatever error that has caused, such as closed
    ///     files or a failed source
    /// @throws CheckpointException if the store is unavailable for too long; another worker may be able to reach
    ///     it
    public Optional<Report> perform(Command command) throws InterruptedException {
        try {
            return performNow(command);
        } catch (IOException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw interrupted("worker " + assignment.worker() + " was to " + Descriptions.of(command), e);
            }
            if (e.getCause() instanceof ObjectStoreException store
                    && store.kind() == ObjectStoreException.Kind.UNAVAILABLE
                    && e instanceof GraphException) {
                throw new CheckpointException(CheckpointException.Kind.UNAVAILABLE, "a bucket is not available", store);
            }
            if (e instanceof RuntimeException known) {
                throw known;
            }
            throw new GraphException(
                    Kind.FAILED, "worker " + assignment.worker() + " cannot " + Descriptions.of(command), e);
        }
    }

    /// The exception for an interrupt that has caused another exception.
    public static InterruptedException interrupted(String what, Throwable cause) {
        InterruptedException interrupted = new InterruptedException(what);
        interrupted.initCause(cause);
        return interrupted;
    }

    private Optional<Report> performNow(Command command) throws IOException, InterruptedException {
        if (command instanceof Command.Save(long checkpoint)) {
            writer().save(checkpoint, shard(), assignment.mine());
            return Optional.empty();
        }
        return Optional.of(
                switch (command) {
                    case Command.Load() -> load();
                    case Command.Begin(long vertices) -> begin(vertices);
                    case Command.Restore restore -> restore(restore);
                    case Command.Step(long superstep, List<Double> aggregated) -> step(superstep, aggregated);
                    case Command.Write() -> write();
                    case Command.Save(var _), Command.Stop() ->
                        throw new IllegalStateException("nothing is performed at " + command);
                });
    }

    private Report load() throws IOException, InterruptedException {
        GraphSource source = job.source();
        GraphProgram program = job.programs().apply(UnreadIds.of(source));
        if (Needs.requiresWeights(program) && !source.weighted()) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    Descriptions.of(program) + " needs the weights of edges, and " + Descriptions.of(source)
                            + " has none; say that it has (graph.weighted), if its edges do");
        }
        SinkCheck.requireFit(job.sink(), source);
        if (job.sink() instanceof FileSink folder) {
            SinkCheck.requireFolder(folder, run, assignment, links);
        }
        if (source.needsCopy()) {
            copy = GraphCopy.ofFirstWorker(source, links, assignment);
            copy.notes().forEach(this::warn);
            source = copy;
        }
        VertexIds ids = VertexIds.NUMBERS;
        if (source instanceof GraphCopy numbered && numbered.hasTextIds()) {
            ids = numbered.ids();
            program = job.programs().apply(ids);
        }
        space = job.spaces().open(assignment.worker());
        Topology topology = job.topologies().load(source, assignment, Needs.of(program), space, links);
        if (copy != null) {
            copy.dropEdges();
        }
        shard = Shard.of(topology, program);
        output = new ResultOutput(job.sink(), program, ids);
        return new Report.Loaded(topology.vertices(), topology.edges(), topology.bytes());
    }

    private void warn(String warning) {
        reports.accept(WorkerWarning.of(warning));
    }

    /// Stops storing checkpoints, and frees the space on the disk.
    @Override
    public void close() {
        if (writer != null) {
            writer.close();
        }
        if (copy != null) {
            copy.close();
        }
        try {
            space.close();
        } catch (IOException e) {
            LOG.warn("the files of worker {} remain on the disk: {}", assignment.worker(), e.toString());
        }
    }

    private Shard shard() {
        if (shard == null) {
            throw new IllegalStateException("nothing is loaded yet");
        }
        return shard;
    }

    private void exchangeMirrorIds(long vertices) throws IOException, InterruptedException {
        vertexCount = vertices;
        links.exchange(shard()::sendMirrorIds, shard()::receiveMirrorIds);
    }

    private Report begin(long vertices) throws IOException, InterruptedException {
        exchangeMirrorIds(vertices);
        shard().step.beginFirst(vertexCount);
        return stepped(0, shard().initialize());
    }

    private Report step(long superstep, List<Double> aggregated) throws IOException, InterruptedException {
        Shard mine = shard();
        mine.step.begin(superstep, vertexCount, aggregated);
        if (!run.hasOlderWorkers()) {
            mine.exchangeAhead(links);
        }
        mine.prepare();
        links.exchange(mine::send, mine::receive);
        return stepped(superstep, mine.compute());
    }

    private Report stepped(long superstep, long active) {
        shard().step.takeWarnings().forEach(this::warn);
        return new Report.Stepped(
                superstep,
                active,
                shard().messages(),
                links.bytesSent(),
                shard().step.sums());
    }

    private CheckpointCatalog catalog() {
        return catalog.orElseThrow(
                () -> new GraphException(Kind.CHECKPOINT, "the job has no checkpoint store; give it one"));
    }

    private SnapshotWriter writer() {
        if (writer == null) {
            writer = new SnapshotWriter(assignment.worker(), catalog(), reports);
        }
        return writer;
    }

    private Report restore(Command.Restore restore) throws IOException, InterruptedException {
        exchangeMirrorIds(restore.vertexCount());
        shard().step.beginFirst(vertexCount);
        for (StoredPiece stored : restore.pieces()) {
            StorePatience.OF_WORKERS.get(() -> restore(restore.checkpoint(), stored));
        }
        return stepped(0, 0);
    }

    private int restore(long checkpoint, StoredPiece stored) throws IOException, InterruptedException {
        try (InputStream in = catalog().read(checkpoint, Pieces.of(stored))) {
            ColumnReader reader = access().reader(target -> fill(in, target));
            int vertices =
                    shard().topology.end(stored.partition()) - shard().topology.start(stored.partition());
            int saved = reader.readInt();
            if (saved != vertices) {
                throw changed("partition " + stored.partition() + " had " + saved + " vertices, and has " + vertices
                        + ", if no other partitioner divides them");
            }
            shard().restore(stored.partition(), reader);
            checkFingerprint(stored.partition(), reader);
            return vertices;
        } catch (CheckpointException e) {
            if (StorePatience.isLoss(e)) {
                throw e;
            }
            // All pieces were complete when the driver chose the checkpoint. A previous driver that does
            // not know yet that it was replaced may have deleted it in favour of a newer one. The newer
            // one is found when the job restarts.
            throw new CheckpointException(
                    CheckpointException.Kind.UNAVAILABLE,
                    "partition " + stored.partition() + " cannot be restored: " + e.getMessage(),
                    e);
        }
    }

    /// Refuses values that were computed from another graph. Checkpoints of older releases have no such fingerprint.
    private void checkFingerprint(int partition, ColumnReader reader) throws IOException, InterruptedException {
        Topology now = shard().topology;
        Optional<SourceFingerprint.OfPartition> before = SourceFingerprint.OfPartition.read(reader);
        if (before.isPresent()) {
            Optional<String> change = now.fingerprint().changeSince(before.get().source());
            if (change.isPresent()) {
                throw changed(change.get());
            }
            if (before.get().members() != now.members(partition)) {
                throw changed("partition " + partition
                        + " had other vertices, as many as now, so another partitioner divides them");
            }
        } else if (partition == 0) { // one worker has it, so there is one warning for a job
            LOG.warn(
                    "{} cannot be checked for changes, because an older release made the checkpoint from which the job"
                            + " {} continues; if it has changed since, submit the job again, which begins without the"
                            + " checkpoint",
                    Descriptions.of(job.source()),
                    run.job());
        }
    }

    private GraphException changed(String how) {
        return new GraphException(
                Kind.CHECKPOINT,
                "the source has changed since the job's checkpoint was made: " + how + ", in "
                        + Descriptions.of(job.source())
                        + "; put it back as it was, or submit the job again, which begins without the checkpoint");
    }

    private static int fill(InputStream in, ByteBuffer target) throws IOException {
        int read = in.read(target.array(), target.arrayOffset() + target.position(), target.remaining());
        if (read > 0) {
            target.position(target.position() + read);
        }
        return read;
    }

    private Report write() throws IOException {
        Objects.requireNonNull(output, "nothing is loaded yet").write(shard(), run, links);
        return new Report.Written();
    }
}
