package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Results;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.Reports;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.security.Identity;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.ErrorGuard;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One run of a claimed call: its slot, how it is stopped, and what its end means. Thread safe.
public final class Run implements StoredRun {
    private final Runs runs;
    private final long queue;
    private final Claim claim;
    private final FunctionDescriptor<?, ?> function;
    private final Optional<String> version;

    // Set before the function starts.
    private @Nullable Call<?> call;
    private List<Identity> callers = List.of();
    private Optional<ByteBuffer> restored = Optional.empty();

    private volatile @Nullable Control control;
    private volatile Stop stop = Stop.NONE;
    private volatile boolean checkpointed;

    // Guarded by this.
    private int slots;
    private boolean over;
    private long notices;
    private final List<String> waits = new ArrayList<>(0);
    private Optional<String> notedWait = Optional.empty();
    private Optional<CheckedBytes> newCheckpoint = Optional.empty();
    private @Nullable Steps steps;

    private enum Stop {
        NONE,
        CANCEL,
        HAND_BACK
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
    }

    public Claim claim() {
        return claim;
    }

    long queue() {
        return queue;
    }

    RunId runId() {
        return claim.run();
    }

    boolean isRepeatable() {
        return function.traits().idempotent();
    }

    /// The steps, sleeps and signals of this run.
    public synchronized Steps steps() {
        if (steps == null) {
            steps = new Steps(this, runs);
        }
        return steps;
    }

    /// Warns if a step needs what this run holds.
    public void checkNeedsOf(Call<?> step) {
        runs.stepNeeds().check(Objects.requireNonNull(call), step);
    }

    // ---- starting

    /// @param allowed whether the lease is still valid; asked last, because decoding takes time
    void start(BooleanSupplier allowed) {
        Call<?> decoded;
        try {
            decoded = decode();
        } catch (DurableException e) {
            end(new Report.Failed(runId(), StoredFailure.of(e, false), OptionalLong.empty()));
            return;
        } catch (RuntimeException | Error e) {
            Failure failure =
                    new Failure.Threw(ThrowableData.of(e), runs.context().node());
            end(new Report.Failed(runId(), failure, OptionalLong.empty()));
            return;
        }
        if (stop != Stop.NONE || runs.isRetired() || !allowed.getAsBoolean()) {
            end(new Report.HandedBack(runId(), false));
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

    private Call<?> decode() {
        if (claim.call().kind().functionId() != function.id()) {
            throw Errors.damaged("the row of the call is missing, or names another function than its queue");
        }
        callers =
                Origin.readCallers(claim.callers()).stream().map(Identity::new).toList();
        restored = claim.checkpoint().map(bytes -> bytes.content("the checkpoint"));
        checkpointed = restored.isPresent();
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
        request(Stop.CANCEL);
    }

    /// Stops the run, so that another one can take its place.
    void handBack() {
        request(Stop.HAND_BACK);
    }

    /// Hands the call back if it waits or has a checkpoint, because then little is repeated.
    void handBackIfCheap() {
        boolean waiting;
        synchronized (this) {
            waiting = !waits.isEmpty();
        }
        if (isRepeatable() && (waiting || checkpointed)) {
            handBack();
        }
    }

    private void request(Stop why) {
        synchronized (this) {
            if (stop != Stop.NONE) {
                return;
            }
            stop = why;
        }
        applyStop();
    }

    private void applyStop() {
        @Nullable Control started = control;
        if (started != null && stop == Stop.CANCEL) {
            started.cancel();
        } else if (started != null && stop == Stop.HAND_BACK) {
            started.move();
        }
    }

    /// Keeps a function that has swallowed its interrupt from taking further steps, such as to undo its work.
    void throwIfStopped() throws InterruptedException {
        if (stop != Stop.NONE || TaskContext.current().cancellation().isRequested()) {
            if (runs.isRetired()) {
                handBack(); // the drain has cut it off, so whatever it returns now is not its result
            }
            throw new InterruptedException("the durable call '" + claim.id() + "' was asked to stop");
        }
    }

    // ---- waiting

    /// Waits without a slot. Afterwards it waits for one, so that calls that wake together do not all run together.
    ///
    /// @param reason continues "it", such as `sleeps in 'cooling-off'`
    public <T> T waiting(String reason, Waiting<T> wait) throws InterruptedException {
        Runnable takeBack = runs.context().host().lendSlot();
        try {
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

    synchronized boolean hasSlot() {
        return slots > 0;
    }

    /// Wakes the threads that wait for a signal or a time, so that they look again.
    synchronized void notice() {
        notices++;
        notifyAll();
    }

    synchronized long notices() {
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
        checkpointed = true;
        runs.changed().add(this);
        if (runs.isRetired()) {
            handBackIfCheap();
        }
    }

    /// What the store does not know yet. What a stopped run waits for does not matter any more.
    synchronized Optional<Reports.Note> note() {
        Optional<String> wait = waits.stream().findFirst();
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
        ErrorGuard.untilMemory(() -> end(
                switch (outcome) {
                    case Outcome.Success<?> success -> reportOf(success.value());
                    case Outcome.Failed<?> failed -> reportOf(failed.failure());
                }));
    }

    private Report reportOf(@Nullable Object result) {
        if (stop == Stop.HAND_BACK && isRepeatable()) {
            return new Report.HandedBack(runId(), true); // it may have caught the interrupt, and returned early
        }
        try {
            return new Report.Succeeded(
                    runId(),
                    Results.write(function, result, runs.context().host().valuesOf(function)));
        } catch (DurableException e) {
            return new Report.Failed(runId(), StoredFailure.of(e, true), OptionalLong.empty());
        }
    }

    private Report reportOf(Failure failure) {
        return switch (failure) {
            case Failure.NotStarted _, Failure.Rejected _, Failure.Fenced _, Failure.Moved _ ->
                new Report.HandedBack(runId(), failure.mayHaveRun());
            case Failure.Cancelled _
            when stop == Stop.HAND_BACK || (stop == Stop.NONE && runs.isRetired()) ->
                new Report.HandedBack(runId(), failure.mayHaveRun());
            case Failure.Evicted _ when isRepeatable() -> new Report.HandedBack(runId(), true);
            case Failure.Threw _ when stop == Stop.HAND_BACK && isRepeatable() -> new Report.HandedBack(runId(), true);
            case Failure.Threw threw -> reportOfThrown(threw);
            default -> new Report.Failed(runId(), failure, OptionalLong.empty());
        };
    }

    private Report reportOfThrown(Failure.Threw threw) {
        Call<?> ran = Objects.requireNonNull(call);
        if (runs.context().host().isRetried(ran, threw, attempt())) {
            return new Report.Retried(runId(), threw, pauseMillis(ran.retries().policy()));
        }
        return new Report.Failed(runId(), threw, steps().causeOf(threw.thrown()));
    }

    private long pauseMillis(RetryPolicy policy) {
        try {
            return Millis.of(policy.pauseBefore(attempt() + 1));
        } catch (ArithmeticException e) {
            return Millis.MAX;
        }
    }

    private void end(Report report) {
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
