package dev.hypha.graph.internal.engine;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointCoordinator;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.Manifest;
import dev.hypha.checkpoint.Piece;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.StoredPiece;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.jobs.internal.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes and finds a job's checkpoints, for its [DriverLoop]. Operations of the store run on a separate thread, one
/// after the other, and are answered by events, while the job continues. Only finding a checkpoint waits for the
/// store.
public final class Checkpoints implements AutoCloseable {
    private static final String ACTIVE = "active";
    private static final String MESSAGES = "messages";
    private static final String AGGREGATED = "aggregated";
    private static final String PARTITIONS = "partitions";
    private static final String LAYOUT = "layout";
    private static final String PROGRAM = "program";

    /// The version of the layout of vertices in pieces; other layouts cannot be read.
    private static final String LAYOUT_NOW = "2";

    private static final String UNSHARED = Warnings.CHECKPOINTS + " the job goes on without checkpoints, because its"
            + " driver does not find what the workers store; set checkpoint.path to a folder that all nodes have"
            + " mounted, or choose another store";

    private static final int RETAINED = 2;

    private final InstantSource clock = InstantSource.system();
    private final CheckpointCatalog catalog;
    private final CheckpointCoordinator coordinator;
    private final int partitions;
    private final Resumption resumption;
    private final Consumer<DriverEvent> events;
    private final Consumer<String> warnings;
    private final BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();

    /// A platform thread, for the same reason as a [SnapshotWriter]'s.
    private final Thread thread;

    private volatile boolean closed;
    private volatile boolean looksForPieces;

    /// The identity of the program, if checkpoints are to be matched to it.
    private Optional<String> program = Optional.empty();
    private CheckpointCoordinator.@Nullable Round round;

    /// The checkpoints of one run of a job.
    ///
    /// @param catalog the catalog of checkpoints
    /// @param partitions the number of pieces of each checkpoint
    /// @param events receives the answers
    /// @param warnings receives a line for each checkpoint that could not be made
    Checkpoints(
            CheckpointCatalog catalog,
            int partitions,
            Resumption resumption,
            Consumer<DriverEvent> events,
            Consumer<String> warnings) {
        this.catalog = catalog;
        this.coordinator = new CheckpointCoordinator(catalog, RETAINED, clock);
        this.partitions = partitions;
        this.resumption = resumption;
        this.events = events;
        this.warnings = warnings;
        this.thread = Thread.ofPlatform().daemon().name("graph-commits").start(this::work);
    }

    /// Accepts only checkpoints of one program, and those of older releases, which do not name their program.
    void requireProgram(Optional<String> named) {
        program = named;
    }

    /// Commits only checkpoints whose pieces this process finds.
    void lookForPieces() {
        looksForPieces = true;
    }

    private void work() {
        try {
            while (!closed) {
                perform(work.take());
            }
        } catch (InterruptedException e) {
            // The job ends.
        }
    }

    /// Runs an operation. Whatever the store throws, the thread continues with the next one, because somebody may
    /// wait for it.
    private void perform(Runnable piece) {
        try {
            piece.run();
        } catch (RuntimeException | Error e) {
            warnings.accept("an operation on a checkpoint failed: " + e);
        }
    }

    /// Requests a number for the next checkpoint.
    void prepare(int execution) {
        work.add(() -> events.accept(prepared(execution)));
    }

    private DriverEvent prepared(int execution) {
        try {
            return new DriverEvent.CheckpointReady(execution, coordinator.prepare());
        } catch (RuntimeException e) {
            warnings.accept("the job goes on without a checkpoint: " + e.getMessage());
            return new DriverEvent.NoCheckpoint(execution, String.valueOf(e.getMessage()));
        }
    }

    /// Begins the prepared checkpoint; does not wait for the store.
    void begin(Barrier barrier) {
        Set<Integer> all = new HashSet<>();
        for (int partition = 0; partition < partitions; partition++) {
            all.add(partition);
        }
        String text = barrier.aggregated().stream().map(Double::toHexString).collect(Collectors.joining(" "));
        Map<String, String> properties = new HashMap<>(Map.of(
                ACTIVE,
                Long.toString(barrier.active()),
                MESSAGES,
                Long.toString(barrier.messages()),
                AGGREGATED,
                text,
                PARTITIONS,
                Integer.toString(partitions),
                LAYOUT,
                LAYOUT_NOW));
        properties.putAll(resumption.properties());
        program.ifPresent(named -> properties.put(PROGRAM, named));
        round = coordinator.begin(barrier.superstep(), all, properties);
    }

    /// Makes the checkpoint complete.
    void commit(int execution, long checkpoint, List<StoredPiece> pieces) {
        CheckpointCoordinator.Round open = round;
        round = null;
        if (open == null || open.number() != checkpoint) {
            throw new IllegalStateException("checkpoint " + checkpoint + " was not begun");
        }
        work.add(() -> events.accept(committed(execution, open, pieces)));
    }

    private DriverEvent committed(int execution, CheckpointCoordinator.Round open, List<StoredPiece> pieces) {
        try {
            List<Piece> stored = pieces.stream().map(Pieces::of).toList();
            if (looksForPieces && !LateFiles.appear(() -> catalog.has(open.number(), stored))) {
                warnings.accept(UNSHARED);
                open.rollBack();
                return new DriverEvent.Unshared(execution, open.number());
            }
            stored.forEach(open::acknowledge);
            return new DriverEvent.Committed(execution, open.number(), clock.instant());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new DriverEvent.NotCommitted(execution, open.number(), "the job ends");
        } catch (RuntimeException e) {
            warnings.accept("the job goes on without checkpoint " + open.number() + ": " + e.getMessage());
            return new DriverEvent.NotCommitted(execution, open.number(), String.valueOf(e.getMessage()));
        }
    }

    /// Abandons the checkpoint that is being stored, if there is one.
    void rollBack() {
        CheckpointCoordinator.Round open = round;
        round = null;
        if (open != null) {
            work.add(open::rollBack);
        }
    }

    /// Waits until all requested operations are done.
    void awaitDone() throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        work.add(done::countDown);
        done.await();
    }

    /// Finds the last complete checkpoint.
    Optional<DriverEvent.Latest> latest() throws InterruptedException {
        FutureTask<Optional<DriverEvent.Latest>> found = new FutureTask<>(
                () -> catalog.restoreLatest(this::latestIfUsable).flatMap(usable -> usable));
        work.add(found);
        try {
            return found.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RuntimeException known -> throw known;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException("no checkpoint can be looked for", e);
            }
        }
    }

    private Optional<DriverEvent.Latest> latestIfUsable(Manifest manifest) {
        check(manifest, PARTITIONS, Integer.toString(partitions), "or the number of partitions that it had");
        check(manifest, LAYOUT, LAYOUT_NOW, "or run it by the release that made the checkpoint");
        if (program.isPresent() && manifest.properties().containsKey(PROGRAM)) {
            check(manifest, PROGRAM, program.get(), "or delete its checkpoints");
        }
        Optional<String> objection = resumption.objectionTo(manifest);
        objection.ifPresent(why -> warnings.accept(Warnings.CHECKPOINTS + " the job starts from the beginning, and not"
                + " from the checkpoint " + catalog.scope() + "#" + manifest.number() + ": " + why));
        return objection.isPresent() ? Optional.empty() : Optional.of(latest(manifest));
    }

    /// Reads every piece to the end: if damage were found later, it would end the job instead of excluding this
    /// checkpoint.
    private DriverEvent.Latest latest(Manifest manifest) {
        for (Piece piece : manifest.pieces()) {
            try (InputStream in = catalog.read(manifest.number(), piece)) {
                in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new CheckpointException(CheckpointException.Kind.UNAVAILABLE, "a piece cannot be read", e);
            }
        }
        List<Double> aggregated = Stream.of(
                        manifest.properties().getOrDefault(AGGREGATED, "").split(" "))
                .filter(each -> !each.isEmpty())
                .map(Double::valueOf)
                .toList();
        return new DriverEvent.Latest(
                manifest.number(),
                new Barrier(manifest.iteration(), count(manifest, ACTIVE), count(manifest, MESSAGES), aggregated),
                manifest.created(),
                manifest.pieces().stream().map(Pieces::stored).toList());
    }

    private static long count(Manifest manifest, String property) {
        return Long.parseLong(manifest.properties().getOrDefault(property, "0"));
    }

    private void check(Manifest manifest, String property, String expected, String remedy) {
        String found = manifest.properties().getOrDefault(property, "none");
        if (!found.equals(expected)) {
            throw new GraphException(
                    Kind.CHECKPOINT,
                    "the checkpoint " + catalog.scope() + "#" + manifest.number() + " has " + property + " "
                            + ProgramIdentity.describeStored(found) + ", and the job "
                            + ProgramIdentity.describeStored(expected)
                            + "; give the job another name, " + remedy);
        }
    }

    /// Deletes all checkpoints after the job has succeeded.
    void discardEverything() {
        catalog.discardEverything();
    }

    /// Interrupts the current operation, and waits for its end.
    @Override
    public void close() {
        closed = true;
        Threads.end(List.of(thread));
    }
}
