package dev.hypha.graph.internal.engine;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.graph.Command;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.StoredPiece;
import dev.hypha.graph.internal.Failures;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.jobs.internal.StorePatience;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs the effects of a [Driver]: communicates with the pool of workers and the checkpoint store. Runs on one
/// thread.
public final class DriverLoop {
    private static final Logger LOG = LoggerFactory.getLogger(DriverLoop.class);

    private final Driver driver;
    private final WorkerPool pool;
    private final @Nullable Checkpoints checkpoints;
    private final JobListener listener;
    private final BlockingQueue<DriverEvent> events = new LinkedBlockingQueue<>();
    private final Queue<DriverEffect> effects = new ArrayDeque<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private String reason = "";
    private StorePatience patience = StorePatience.OF_DRIVERS;
    private BiPredicate<JobProgress, DriverEffect> deaths = (progress, effect) -> false;

    /// Creates a loop that runs one job once.
    ///
    /// @param driver makes the decisions
    /// @param pool starts workers
    /// @param partitions the number of partitions of the graph
    /// @param catalog the catalog of checkpoints, if the job makes any
    /// @param listener receives the job's progress
    public DriverLoop(
            Driver driver, WorkerPool pool, int partitions, Optional<CheckpointCatalog> catalog, JobListener listener) {
        this.driver = driver;
        this.pool = pool;
        this.listener = listener;
        this.checkpoints = catalog.map(it -> new Checkpoints(
                        it,
                        partitions,
                        new Resumption(driver.program(), driver.superstepsMax()),
                        events::add,
                        this::warnOnce))
                .orElse(null);
    }

    /// Makes the driver fail in tests.
    ///
    /// @param injected whether it fails before it performs an effect
    public DriverLoop failingBefore(BiPredicate<JobProgress, DriverEffect> injected) {
        deaths = injected;
        return this;
    }

    /// Continues only from checkpoints of this program, if the program has a permanent name.
    public DriverLoop requiringProgram(GraphProgram program) {
        if (checkpoints != null) {
            checkpoints.requireProgram(ProgramIdentity.of(program));
        }
        return this;
    }

    /// Says that workers open the store themselves, and so may not share it with the driver.
    public DriverLoop onCluster() {
        if (checkpoints != null) {
            checkpoints.lookForPieces();
        }
        return this;
    }

    /// Sets how long to wait for an unavailable store.
    DriverLoop waiting(StorePatience other) {
        patience = other;
        return this;
    }

    /// Thrown when a test makes the driver fail.
    public static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// Adds an event. May be called by any thread.
    public void tell(DriverEvent event) {
        events.add(event);
    }

    /// Runs the job to its end.
    ///
    /// @throws GraphException if it fails or is cancelled
    public JobResult run() throws InterruptedException {
        try (checkpoints;
                pool) {
            effects.addAll(driver.start());
            while (true) {
                while (!effects.isEmpty()) {
                    perform(effects.remove());
                }
                listener.progress(driver.progress());
                if (driver.ended()) {
                    return result();
                }
                DriverEvent event = events.take();
                if (event instanceof DriverEvent.Lost(var _, int worker, String why)) {
                    listener.note("worker " + worker + " is lost: " + why);
                }
                effects.addAll(on(event));
            }
        }
    }

    /// Passes an event to the driver, which may call the program to decide about the end, and to combine
    /// aggregators.
    private List<DriverEffect> on(DriverEvent event) {
        try {
            List<DriverEffect> decided = driver.on(event);
            listener.decided(driver.progress(), decided);
            return decided;
        } catch (GraphException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new GraphException(Kind.FAILED, "the program failed between supersteps: " + e, e);
        }
    }

    private JobResult result() {
        return switch (driver.progress().phase()) {
            case DONE -> {
                if (checkpoints != null) {
                    discard(checkpoints);
                }
                yield driver.result();
            }
            case CANCELLED -> throw new GraphException(Kind.CANCELLED, "the job was cancelled");
            default -> throw Failures.of(reason);
        };
    }

    /// Deletes the checkpoints. The results are written, so the job has succeeded even if this fails.
    private void discard(Checkpoints unneeded) {
        try {
            unneeded.discardEverything();
        } catch (RuntimeException e) {
            warn("checkpoints that are no longer needed remain in the store: " + e.getMessage());
        }
    }

    private void perform(DriverEffect effect) throws InterruptedException {
        if (deaths.test(driver.progress(), effect)) {
            throw new Killed();
        }
        switch (effect) {
            case DriverEffect.Launch(int execution) -> launch(execution);
            case DriverEffect.Send(int worker, Command command) -> pool.send(worker, command);
            case DriverEffect.Halt() -> halt();
            case DriverEffect.PrepareCheckpoint(int execution) -> prepareCheckpoint(execution);
            case DriverEffect.BeginCheckpoint(var _, Barrier barrier) ->
                checkpoints().begin(barrier);
            case DriverEffect.Commit(int execution, long checkpoint, List<StoredPiece> pieces) ->
                checkpoints().commit(execution, checkpoint, pieces);
            case DriverEffect.Abandon(long checkpoint, String why) -> {
                warn("the job goes on without checkpoint " + checkpoint + ": " + why);
                checkpoints().rollBack();
            }
            case DriverEffect.Note(String line) -> listener.note(line);
            case DriverEffect.Warn(String warning) -> warnOnce(warning);
            case DriverEffect.End(var _, String why) -> reason = why;
        }
    }

    private Checkpoints checkpoints() {
        if (checkpoints == null) {
            throw new IllegalStateException("the job has no store");
        }
        return checkpoints;
    }

    private void prepareCheckpoint(int execution) {
        if (checkpoints == null) {
            events.add(new DriverEvent.NoCheckpoint(execution, "the job has no store"));
        } else {
            checkpoints.prepare(execution);
        }
    }

    /// Ends the current execution. Afterwards nothing more is stored, so the next execution finds a stable state.
    private void halt() throws InterruptedException {
        pool.halt();
        if (checkpoints != null) {
            checkpoints.rollBack();
            checkpoints.awaitDone();
        }
    }

    /// Each worker and each execution repeats the warnings that have a code of their own.
    private void warnOnce(String line) {
        if (Warnings.in(line).isEmpty() || warned.add(line)) {
            warn(line);
        }
    }

    private void warn(String line) {
        LOG.warn(line);
        listener.note(line);
    }

    private Optional<DriverEvent.Latest> latest() throws InterruptedException {
        return checkpoints == null
                ? Optional.empty()
                : patience.get(
                        checkpoints::latest,
                        () -> events.stream().anyMatch(DriverEvent.Cancel.class::isInstance),
                        this::warn);
    }

    private void launch(int execution) throws InterruptedException {
        try {
            Optional<DriverEvent.Latest> latest = latest();
            int workers = pool.launch(execution, events::add);
            String line = "execution " + execution + " has " + workers + " workers and begins "
                    + latest.map(it -> "after superstep " + it.barrier().superstep())
                            .orElse("from the beginning");
            if (execution == 0) {
                LOG.debug(line);
            } else {
                LOG.info(line);
            }
            listener.note(line);
            // Must be handled before reports that the workers have already sent, which could not be
            // distinguished from those of the previous execution otherwise.
            effects.addAll(on(new DriverEvent.Launched(execution, workers, latest)));
        } catch (GraphException | CheckpointException e) {
            events.add(new DriverEvent.Stuck(String.valueOf(e.getMessage())));
        }
    }
}
