package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.InterruptibleCall;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.Reports;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.security.Identity;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.ErrorGuard;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One run of a claimed call: its slot, its waits, and how it is stopped. Thread safe.
public final class Run implements StoredRun {
    private final Runs runs;
    private final long queue;
    private final Claim claim;
    private final FunctionDescriptor<?, ?> function;
    private final Optional<String> version;
    private final Replay replay;

    // Set before the function starts.
    private @Nullable Call<?> call;
    private List<Identity> callers = List.of();
    private Optional<ByteBuffer> restored = Optional.empty();

    private volatile @Nullable Control control;
    private volatile Stop stop = Stop.NONE;
    private volatile Optional<Runs.Timer> expiry = Optional.empty();
    private volatile Optional<Integer> checkpointHash = Optional.empty();

    // Guarded by this.
    private int slots;
    private boolean over;
    private long notices;
    private final List<String> waits = new ArrayList<>(0);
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
        this.function = code.function();
        this.version = code.version();
        this.slots = slots;
        this.replay = new Replay(claim, this::cancel);
    }

    public Claim claim() {
        return claim;
    }

    Replay replay() {
        return replay;
    }

    long queue() {
        return queue;
    }

    RunId runId() {
        return claim.run();
    }

    public boolean isRepeatable() {
        return function.traits().idempotent();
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
        return Objects.requireNonNull(call);
    }

    Optional<Integer> checkpointHash() {
        return checkpointHash;
    }

    /// The checkpoint from which the run began, as the history names it.
    Optional<History.Operation> restoredCheckpoint() {
        return claim.checkpoint().map(it -> History.Operation.checkpoint(it.hashCode()));
    }

    // ---- starting

    /// @param allowed whether the lease and the placement still hold; asked last, because decoding takes time
    void start(BooleanSupplier allowed) {
        Call<?> decoded;
        try {
            decoded = decode();
        } catch (DurableException e) {
            Failure failure = StoredFailure.of(e, false);
            end(
                    e.code().equals(Errors.UNREADABLE)
                            ? new Report.Blocked(runId(), failure)
                            : new Report.Failed(runId(), failure, OptionalLong.empty()));
            return;
        } catch (RuntimeException | Error e) {
            Failure failure =
                    new Failure.Threw(ThrowableData.of(e), runs.context().node());
            end(new Report.Failed(runId(), failure, OptionalLong.empty()));
            return;
        }
        if (stop != Stop.NONE || runs.isRetired() || !allowed.getAsBoolean()) {
            end(handedBack(false));
            return;
        }
        try {
            control = runs.context().host().start(decoded, this);
        } catch (RuntimeException | Error e) {
            end(new Report.HandedBack(runId(), true)); // such as for want of memory; it may have started
            throw e;
        }
        applyStop();
    }

    Report handedBack(boolean started) {
        return new Report.HandedBack(runId(), started, claim.waiting().filter(_ -> !started));
    }

    private Call<?> decode() {
        if (claim.call().kind().functionId() != function.id()) {
            throw Errors.damaged("the row of the call is missing, or names another function than its queue");
        }
        callers =
                Origin.readCallers(claim.callers()).stream().map(Identity::new).toList();
        restored = claim.checkpoint().map(bytes -> bytes.content("the checkpoint"));
        checkpointHash = claim.checkpoint().map(CheckedBytes::hashCode);
        Call<?> stored = claim.call().read(function, runs.context().host().valuesOf(function));
        Call<?> read = version.isPresent() ? stored.in(version.get()) : stored;
        call = read.name().isPresent() ? read : read.named(claim.id().isBlank() ? "durable" : claim.id());
        return call;
    }

    @Override
    public List<Identity> callers() {
        return callers;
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
        return restored;
    }

    // ---- stopping

    void cancel() {
        request(Stop.CANCEL, Optional.empty());
    }

    /// Stops the run, so that another one can take its place.
    void handBack() {
        request(
                Stop.HAND_BACK,
                waitAfterRestart()
                        .filter(_ -> isRepeatable())
                        .map(wait -> new Report.Parked(runId(), wait, OptionalLong.empty())));
    }

    void suspend(Report report) {
        request(report instanceof Report.Continued ? Stop.PARK : Stop.SUSPEND, Optional.of(report));
    }

    /// Ends the run at the deadline of an earlier one, by the store's clock.
    void expireAt(long deadline) {
        Optional<Duration> limit = StoredOptions.runLimit(call());
        Failure timedOut = limit.equals(call().timeLimit())
                ? Failure.TimedOut.atTimeLimit(limit.orElseThrow(), List.of())
                : new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, limit.orElseThrow());
        Runnable expire = () -> request(Stop.EXPIRE, Optional.of(new RunEnding(this, false, false).reportOf(timedOut)));
        if (deadline <= runs.storeTime()) {
            expire.run();
        } else {
            expiry = Optional.of(runs.setTimer(deadline, expire));
        }
    }

    /// Lets a parent leave memory, if it still waits, and for nothing but the store.
    ///
    /// @return whether it leaves
    boolean park(OptionalLong deadline) {
        synchronized (this) { // so that the function cannot leave the wait that is reported
            Optional<String> wait = currentWait().filter(it -> !it.equals(Wake.reasonIn(it)));
            if (stop != Stop.NONE || wait.isEmpty()) {
                return false;
            }
            stop = Stop.PARK;
            decided = Optional.of(new Report.Parked(runId(), wait.get(), deadline));
        }
        applyStop();
        return true;
    }

    /// `within` begins anew after a restart. So a call that has one runs again at once, and not when its wait ends.
    private Optional<String> waitAfterRestart() {
        return currentWait().map(wait -> StoredOptions.runLimit(call()).isPresent() ? Wake.reasonIn(wait) : wait);
    }

    /// The column `waiting`. It has no conditions while other threads or spawned calls are at work, which a new run
    /// must start again.
    private Optional<String> currentWait() {
        @Nullable Control started = control;
        synchronized (this) {
            boolean isBusy = waits.size() > 1 || (!waits.isEmpty() && started != null && started.hasSpawned());
            return waits.stream().findFirst().map(wait -> isBusy ? Wake.reasonIn(wait) : wait);
        }
    }

    /// Hands the call back if it waits or has a checkpoint, because then little is repeated.
    void handBackIfCheap() {
        boolean waiting;
        synchronized (this) {
            waiting = !waits.isEmpty();
        }
        if (isRepeatable() && (waiting || checkpointHash.isPresent())) {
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
        return stop == Stop.HAND_BACK || stop == Stop.SUSPEND || stop == Stop.PARK;
    }

    /// Keeps a function that has swallowed its interrupt from taking further steps, such as to undo its work.
    void throwIfStopped() throws InterruptedException {
        if (!isStopped()) {
            return;
        }
        parent().swallowedStops().count();
        if (stop == Stop.SUSPEND || stop == Stop.PARK) {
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
        Runnable takeBack = runs.context().host().lendSlot();
        try {
            runs.warnings().checkTransaction(function);
            beginWait(reason);
            T result;
            try {
                result = wait.run();
            } catch (InterruptedException | RuntimeException | Error e) {
                endWait(reason, false);
                throw e;
            }
            endWait(reason, true);
            return result;
        } catch (InterruptedException e) {
            if (runs.isRetired() && isRepeatable()) {
                handBack();
            }
            throw e;
        } finally {
            takeBack.run();
        }
    }

    private void beginWait(String reason) {
        int freed;
        synchronized (this) {
            waits.add(reason);
            freed = slots;
            slots = 0;
        }
        runs.waiting().incrementAndGet();
        runs.changed().add(this);
        runs.freeSlots(freed);
        if (runs.isRetired()) {
            handBackIfCheap();
        }
    }

    private void endWait(String reason, boolean takesSlot) throws InterruptedException {
        boolean taken = false;
        try {
            if (takesSlot) {
                runs.awaitSlot();
                taken = true;
            }
        } finally {
            synchronized (this) {
                waits.remove(reason);
                if (taken && !over && slots == 0 && waits.isEmpty()) { // else another thread of the call still waits
                    slots = 1;
                    taken = false;
                }
            }
            runs.waiting().decrementAndGet();
            runs.changed().add(this);
            if (taken) {
                runs.freeSlots(1);
            }
        }
    }

    synchronized boolean waitsForCall() {
        return waits.stream().anyMatch(each -> !Wake.read(each).calls().isEmpty());
    }

    synchronized boolean hasSlot() {
        return slots > 0;
    }

    /// Wakes the threads that wait for a signal or a time, so that they look again.
    public synchronized void notice() {
        notices++;
        notifyAll();
    }

    public synchronized long notices() {
        return notices;
    }

    synchronized void awaitNoticeAfter(long seen) throws InterruptedException {
        while (notices == seen) {
            wait();
        }
    }

    // ---- notes

    @Override
    public void checkpointed(ByteBuffer checkpoint) {
        CheckedBytes bytes = CheckedBytes.of(checkpoint);
        synchronized (this) {
            newCheckpoint = Optional.of(bytes);
        }
        checkpointHash = Optional.of(bytes.hashCode());
        runs.changed().add(this);
        if (runs.isRetired()) {
            handBackIfCheap();
        }
    }

    /// What the store does not know yet. What a stopped run waits for does not matter any more.
    synchronized Optional<Reports.Note> note() {
        Optional<String> wait = waitAfterRestart();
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
        return context()
                .cluster()
                .restartCheck()
                .map(it -> it.ended(this, report))
                .orElse(report);
    }

    private void end(Report report) {
        expiry.ifPresent(runs::cancel);
        int freed;
        synchronized (this) {
            if (over) {
                return;
            }
            runs.ended(this, report);
            over = true;
            freed = slots;
            slots = 0;
        }
        runs.freeSlots(freed);
    }
}
