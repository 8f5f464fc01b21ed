package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.InterruptibleCall;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.Reports;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.security.Identity;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.ErrorGuard;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One run of a claimed call: how it starts, is stopped, and ends. Thread safe.
public final class Run implements StoredRun {
    private final Runs runs;
    private final long queue;
    private final Claim claim;
    private final Claimer.Code code;
    private final Replay replay;
    private final RunWaits waits;
    private final RunDeadline deadline;

    /// Set before the function starts.
    private @Nullable DecodedCall decoded;

    private volatile @Nullable Control control;
    private volatile Optional<ProgressWatch> progress = Optional.empty();
    private volatile Stop stop = Stop.NONE;
    private volatile Optional<Integer> checkpointHash = Optional.empty();
    private volatile boolean knowsCheckpoint;

    // Guarded by this.
    private boolean over;

    private Optional<String> notedWait = Optional.empty();
    private Optional<CheckedBytes> newCheckpoint = Optional.empty();
    private @Nullable Parent parent;

    /// The report that was chosen when the run was stopped, whatever its function does then.
    private Optional<Report> decided = Optional.empty();

    private enum Stop {
        NONE,
        CANCEL,
        /// The `within` of an earlier run has passed.
        EXPIRE,
        HAND_BACK,
        /// The function is unwound with a [Suspension].
        SUSPEND,
        /// The same, but only to free its memory: the listeners of its cancellation do not run.
        PARK
    }

    /// Blocks.
    public interface Waiting<T> {
        T run() throws InterruptedException;
    }

    /// @param slots those that the worker has taken for it
    Run(Runs runs, long queue, Claim claim, Claimer.Code code, int slots) {
        this.runs = runs;
        this.queue = queue;
        this.claim = claim;
        this.code = code;
        this.waits = new RunWaits(runs, this, slots);
        this.deadline = new RunDeadline(runs, this);
        this.replay = new Replay(claim, this::cancel, context().rules().cancelDelay(), this::warnOfDelayedCancel);
    }

    public Claim claim() {
        return claim;
    }

    Replay replay() {
        return replay;
    }

    RunWaits waits() {
        return waits;
    }

    RunDeadline deadline() {
        return deadline;
    }

    long queue() {
        return queue;
    }

    RunId runId() {
        return claim.run();
    }

    public boolean isRepeatable() {
        return code.function().traits().idempotent();
    }

    /// The steps, sleeps and signals of this run.
    public synchronized Parent parent() {
        if (parent == null) {
            parent = new Parent(this, runs);
        }
        return parent;
    }

    synchronized Optional<Parent> parentIfUsed() {
        return Optional.ofNullable(parent);
    }

    RunWarnings warnings() {
        return runs.warnings();
    }

    public WorkerContext context() {
        return runs.context();
    }

    /// The call of a run that has started.
    public Call<?> call() {
        return Objects.requireNonNull(decoded).call();
    }

    Optional<Integer> checkpointHash() {
        return checkpointHash;
    }

    /// Empty until the function has read or stored a checkpoint.
    Optional<Integer> knownCheckpointHash() {
        return checkpointHash.filter(_ -> knowsCheckpoint);
    }

    /// The checkpoint from which the run began, as the history names it.
    Optional<History.Operation> restoredCheckpoint() {
        return claim.checkpoint().map(it -> History.Operation.checkpoint(it.hashCode()));
    }

    // ---- starting

    /// @param allowed whether the lease and the placement still hold; asked last, because decoding takes time
    void start(BooleanSupplier allowed) {
        try {
            checkpointHash = claim.checkpoint().map(CheckedBytes::hashCode);
            decoded = DecodedCall.of(claim, code, context().host());
            progress = StoredOptions.progressTimeoutIn(claim.call().options())
                    .map(timeout -> new ProgressWatch(runs, this, timeout));
        } catch (RuntimeException | Error e) {
            end(RunEnding.ofUndecoded(this, e));
            return;
        }
        if (stop != Stop.NONE || runs.isRetired() || !allowed.getAsBoolean()) {
            end(handedBack(false));
            return;
        }
        try {
            control = runs.context().host().start(call(), this);
        } catch (RuntimeException | Error e) {
            end(new Report.HandedBack(runId(), true)); // such as for want of memory; it may have started
            throw e;
        }
        progress.ifPresent(ProgressWatch::resume);
        applyStop();
    }

    Report handedBack(boolean started) {
        return new Report.HandedBack(runId(), started, claim.waiting().filter(_ -> !started));
    }

    @Override
    public List<Identity> callers() {
        return Objects.requireNonNull(decoded).callers();
    }

    @Override
    public CallerContext callerContext() {
        return Objects.requireNonNull(decoded).context();
    }

    @Override
    public Optional<Identity> submitter() {
        return callers().isEmpty() ? claim.ownership().owner().worker().map(Identity::new) : Optional.empty();
    }

    @Override
    public Optional<String> workflow() {
        return claim.ownership().workflow();
    }

    @Override
    public int attempt() {
        return claim.attempt();
    }

    @Override
    public Optional<TraceContext> trace() {
        return Origin.readTrace(claim.trace());
    }

    @Override
    public Optional<ByteBuffer> checkpoint() {
        return Objects.requireNonNull(decoded).checkpoint();
    }

    // ---- stopping

    void cancel() {
        request(Stop.CANCEL, Optional.empty());
    }

    private synchronized void warnOfDelayedCancel() {
        if (!over) {
            warnings().cancelledBeforeFirstStep(claim);
        }
    }

    /// Stops the run, so that another one can take its place.
    void handBack() {
        request(
                Stop.HAND_BACK,
                waits.afterRestart()
                        .filter(_ -> isRepeatable())
                        .map(wait -> new Report.Parked(runId(), wait, OptionalLong.empty())));
    }

    void suspend(Report report) {
        request(report instanceof Report.Continued ? Stop.PARK : Stop.SUSPEND, Optional.of(report));
    }

    /// Stops a run whose time is over.
    void expire(Report report) {
        request(Stop.EXPIRE, Optional.of(report));
    }

    /// Lets a parent leave memory, if it still waits, and for nothing but the store.
    ///
    /// @return whether it leaves
    boolean park(OptionalLong until) {
        synchronized (this) {
            synchronized (waits) { // so that the function cannot leave the wait that is reported
                Optional<String> wait = waits.current().filter(it -> !it.equals(Wake.reasonIn(it)));
                if (stop != Stop.NONE || wait.isEmpty()) {
                    return false;
                }
                stop = Stop.PARK;
                decided = Optional.of(new Report.Parked(runId(), wait.get(), until));
            }
        }
        applyStop();
        return true;
    }

    boolean hasSpawned() {
        @Nullable Control started = control;
        return started != null && started.hasSpawned();
    }

    /// Hands the call back if it waits or has a checkpoint, because then little is repeated.
    void handBackIfCheap() {
        if (isRepeatable() && (!waits.isEmpty() || checkpointHash.isPresent())) {
            handBack();
        }
    }

    private void request(Stop why, Optional<Report> report) {
        synchronized (this) {
            if (stop != Stop.NONE) {
                return;
            }
            stop = why;
            decided = report;
        }
        applyStop();
    }

    private void applyStop() {
        @Nullable Control started = control;
        if (started != null) {
            switch (stop) {
                case NONE -> {}
                case CANCEL -> started.cancel();
                case EXPIRE -> started.expire();
                case HAND_BACK, SUSPEND -> started.move();
                case PARK -> started.unload();
            }
        }
    }

    /// Called by the function's thread.
    public boolean isStopped() {
        boolean stopped =
                stop != Stop.NONE || TaskContext.current().cancellation().isRequested();
        if (stopped && runs.isRetired()) {
            handBack(); // the drain has cut it off, so whatever it returns now is not its result
        }
        return stopped;
    }

    /// Whether the function's outcome will not count.
    public boolean isHandedBack() {
        return stop == Stop.HAND_BACK || isUnwound();
    }

    @Override
    public synchronized boolean isSuspended() {
        return isUnwound() && !(decided.orElse(null) instanceof Report.Failed);
    }

    private boolean isUnwound() {
        return stop == Stop.SUSPEND || stop == Stop.PARK;
    }

    /// Keeps a function that has swallowed its interrupt from taking further steps, such as to undo its work.
    void throwIfStopped() throws InterruptedException {
        if (!isStopped()) {
            return;
        }
        parent().swallowedStops().count();
        if (isUnwound()) {
            throw new Suspension(claim.id());
        }
        // The exception stands for the interrupt, which would also hit the function's cleanup.
        boolean unusedInterrupt = TaskContext.current() instanceof InterruptibleCall task && task.takeInterrupt();
        throw new InterruptedException("the durable call '" + claim.id() + "' was asked to stop");
    }

    // ---- waiting

    /// Waits without a slot. Afterwards it waits for one, so that calls that wake together do not all run together.
    ///
    /// @param reason the column of [Wake], or only its first line
    public <T> T waiting(String reason, Waiting<T> wait) throws InterruptedException {
        progress.ifPresent(ProgressWatch::pause);
        try {
            return waits.during(reason, wait);
        } finally {
            progress.ifPresent(ProgressWatch::resume);
        }
    }

    @Override
    public Optional<String> waitsFor() {
        return waits.reason();
    }

    @Override
    public Duration waited() {
        return waits.waited();
    }

    /// Does work of Hypha's own, whose time does not count against the progress timeout.
    <T> T withoutProgress(Supplier<T> work) {
        progress.ifPresent(ProgressWatch::pause);
        try {
            return work.get();
        } finally {
            progress.ifPresent(ProgressWatch::resume);
        }
    }

    /// Wakes the threads that wait for a signal or a time, so that they look again.
    public void notice() {
        waits.notice();
    }

    public long notices() {
        return waits.notices();
    }

    // ---- notes

    @Override
    public void progressed() {
        progress.ifPresent(ProgressWatch::progressed);
    }

    @Override
    public void checkpointWasRead() {
        knowsCheckpoint = true;
    }

    @Override
    public void checkpointed(ByteBuffer checkpoint) {
        progressed();
        CheckedBytes bytes = CheckedBytes.of(checkpoint);
        synchronized (this) {
            newCheckpoint = Optional.of(bytes);
        }
        checkpointHash = Optional.of(bytes.hashCode());
        knowsCheckpoint = true;
        runs.changed().add(this);
        if (runs.isRetired()) {
            handBackIfCheap();
        }
    }

    /// What the store does not know yet. What a stopped run waits for does not matter any more.
    synchronized Optional<Reports.Note> note() {
        Optional<String> wait = waits.afterRestart();
        return (over || stop != Stop.NONE || wait.equals(notedWait)) && newCheckpoint.isEmpty()
                ? Optional.empty()
                : Optional.of(new Reports.Note(runId(), wait, newCheckpoint));
    }

    synchronized void noted(Reports.Note note) {
        notedWait = note.waiting();
        if (newCheckpoint.equals(note.checkpoint())) {
            newCheckpoint = Optional.empty();
        }
        if (note().isPresent()) {
            runs.changed().add(this);
        }
    }

    // ---- ending

    @Override
    public void ended(Outcome<?> outcome) {
        ErrorGuard.untilMemory(() -> end(reportOf(outcome)));
    }

    private Report reportOf(Outcome<?> outcome) {
        Stop why;
        Optional<Report> chosen;
        synchronized (this) {
            why = stop;
            chosen = decided;
        }
        // A killed node cancels the calls that start before its worker has stopped.
        boolean isLeaving = runs.isRetired() || context().host().isCutOff();
        Report report = chosen.orElseGet(
                () -> new RunEnding(this, why == Stop.HAND_BACK, why == Stop.NONE && isLeaving).reportOf(outcome));
        Optional<RestartCheck> check = context().cluster().restartCheck();
        return check.map(it -> it.ended(this, report)).orElse(report);
    }

    private void end(Report report) {
        deadline.cancel();
        progress.ifPresent(ProgressWatch::pause);
        synchronized (this) {
            if (over) {
                return;
            }
            runs.ended(this, report);

            over = true;
        }
        waits.close();
    }
}
