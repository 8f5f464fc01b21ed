package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.TaskContext;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Report;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/// What all operations of a function on its own durable call have in common: they outlast an outage of the store, may
/// let it leave memory, and keep it from going on when it is stopped. Thread safe.
public final class Parent {
    /// A virtual thread in a few frames, with its call, takes about 12 KB.
    private static final long BARE_BYTES = 16 << 10;

    /// How much larger objects are than their encoded form.
    private static final int DECODED_FACTOR = 4;

    private static final long PAUSE_MILLIS_FIRST = 50;
    private static final long OUTAGE_PAUSE_MILLIS = 250;
    private static final long LOCKED_PAUSE_MILLIS_MAX = 10_000;

    private final Run run;
    private final Runs runs;
    private final Steps steps;
    private final Journal journal;
    private final SwallowedStops swallowedStops;
    private final CodeCheck codeCheck;
    private final ReplayCheck replayCheck;
    private final HistoryCursor history;
    private final Publisher published = new Publisher(this);
    private final InboxClosing inboxClosing = new InboxClosing(this);
    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private final AtomicLong heldBytes = new AtomicLong(BARE_BYTES);
    private final AtomicLong resultBytes = new AtomicLong();
    private final AtomicInteger results = new AtomicInteger();

    /// When `within` ends, by the store's clock.
    private volatile OptionalLong deadline = OptionalLong.empty();

    /// The signal whose exception the function has got, unless it has acted since.
    private volatile Optional<SagaGuard.BadSignal> badSignal = Optional.empty();

    Parent(Run run, Runs runs) {
        this.run = run;
        this.runs = runs;
        this.steps = new Steps(this, run);
        this.journal = new Journal(this, run);
        this.swallowedStops = new SwallowedStops(run);
        this.codeCheck = new CodeCheck(run, () -> runs.codeOf(run));
        this.replayCheck = new ReplayCheck(run, codeCheck);
        this.history = new HistoryCursor(this, run, replayCheck);
        holds(run.claim().call().arguments().size());
    }

    public Run run() {
        return run;
    }

    public Steps steps() {
        return steps;
    }

    public ParentWaits waits() {
        return new ParentWaits(this, run);
    }

    public Journal journal() {
        return journal;
    }

    SwallowedStops swallowedStops() {
        return swallowedStops;
    }

    public long storeTime() {
        return runs.storeTime();
    }

    HistoryCursor history() {
        return history;
    }

    CodeCheck codeCheck() {
        return codeCheck;
    }

    public StoredValues storedValues() {
        return new StoredValues(this);
    }

    ReplayCheck replayCheck() {
        return replayCheck;
    }

    public Publisher published() {
        return published;
    }

    public boolean patched(String name) throws InterruptedException {
        return history.patched(name);
    }

    boolean hasNamedOperations() {
        return !used.isEmpty();
    }

    int namedOperations() {
        return used.size();
    }

    InboxClosing inboxClosing() {
        return inboxClosing;
    }

    Optional<SagaGuard.BadSignal> badSignal() {
        return badSignal;
    }

    void couldNotRead(SagaGuard.BadSignal signal) {
        badSignal = Optional.of(signal);
    }

    private void holds(long encodedBytes) {
        heldBytes.addAndGet(encodedBytes * DECODED_FACTOR);
    }

    /// Counts a value that the function has had, and may still have.
    void mayHold(long encodedBytes) {
        resultBytes.addAndGet(encodedBytes * DECODED_FACTOR);
    }

    /// Counts a result or a signal.
    public void hasRead(long encodedBytes) {
        results.incrementAndGet();
        mayHold(encodedBytes);
    }

    /// Begins an operation that has a name.
    void begin(String kind, String name) throws InterruptedException {
        requireRepeatable("the " + kind + " '" + name + "'");
        run.throwIfStopped();
        run.progressed();
        badSignal = Optional.empty();
        if (!used.add(kind + " " + Names.text("the name of a " + kind, name))) {
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-013",
                    "'" + run.claim().id() + "' uses the name '" + name + "' for a second " + kind
                            + "; give each its own name, such as with the number of the loop's turn");
        }
        begin("the " + kind + " '" + name + "'");
    }

    void requireRepeatable(String operation) {
        if (!run.isRepeatable()) {
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-012",
                    run.claim().call().kind().function() + " has " + operation
                            + ", but could not continue after a restart; declare it with idempotent = true");
        }
    }

    /// Checks an operation, such as `the step 'charge'`.
    public void begin(String operation) throws InterruptedException {
        run.throwIfStopped();
        holds(operation.length());
        Optional<String> difference = runs.context().cluster().restartCheck().flatMap(it -> it.begins(run, operation));
        if (difference.isPresent()) {
            throw block(difference.get());
        }
    }

    /// Enters a wait, before its conditions are checked. If the call was cancelled or timed out while it was parked
    /// here, that counts, whatever has come since.
    public void enterWait(String reason) throws InterruptedException {
        run.progressed();
        if (run.replay().endsIn(reason)) {
            run.replay().end();
            long kept = keptDeadline();
            if (kept < Millis.MAX && kept > runs.firstStoreTime()) { // else it may have passed while no worker ran
                run.deadline().set(kept);
            }
        }
        run.throwIfStopped();
    }

    /// Precedes a request that changes the store, and that no earlier run has made.
    void beforeNewChange() throws InterruptedException {
        badSignal = Optional.empty();
        if (run.replay().onlyAwaitsCancel()) { // an interrupt would let the request pass as a cleanup
            throw suspend(new Report.Failed(run.runId(), new Failure.Cancelled(true, false), OptionalLong.empty()));
        }
        run.replay().end();
    }

    /// Ends an operation. What is not stored yet may differ in the next run, so no test restarts the parent then.
    public void done() throws InterruptedException {
        if (runs.context()
                .cluster()
                .restartCheck()
                .filter(it -> journal.isStored() && it.restarts(run))
                .isPresent()) {
            throw suspend(new Report.Parked(run.runId(), "is restarted by a test", OptionalLong.empty()));
        }
    }

    /// Ends the run because its code does not fit what is stored. The call waits for other code.
    public Error block(String why) throws InterruptedException {
        return suspend(new Report.Blocked(run.runId(), new Failure.Incompatible(Errors.BLOCKED, why, true)));
    }

    /// Blocks the run if a check of the [ReplayCheck] gives a reason.
    void blockIf(Function<DurableStore, Optional<String>> check) throws InterruptedException {
        Optional<String> why = insisting(store -> Optional.of(check.apply(store)));
        if (why.isPresent()) {
            throw block(why.get());
        }
    }

    Error suspend(Report report) throws InterruptedException {
        run.suspend(report);
        run.throwIfStopped();
        return new Suspension(run.claim().id());
    }

    /// Repeats a request until the store answers.
    ///
    /// @param request returns empty if the store refuses this run
    public <T> T insisting(Function<DurableStore, Optional<T>> request) throws InterruptedException {
        for (long pause = PAUSE_MILLIS_FIRST; ; pause = Math.min(2 * pause, LOCKED_PAUSE_MILLIS_MAX)) {
            run.throwIfStopped();
            long seen = run.notices();
            try {
                DurableStore store = runs.context().open();
                Optional<T> answer = request.apply(store);
                if (answer.isPresent()) {
                    return answer.get();
                } else if (store.claims().isCancelled(run.runId())) {
                    run.replay().end();
                    run.cancel();
                } else {
                    run.handBack();
                }
            } catch (DurableException e) {
                if (!Errors.isOfStore(e)) {
                    throw e;
                } else if (Errors.isLocked(e)) {
                    await("waits for a transaction that has locked its rows", Wake.at(runs.storeTime() + pause), seen);
                } else {
                    pauseForOutage();
                }
            }
        }
    }

    /// Repeats a write until the store answers.
    ///
    /// @param accepted returns false if the store refuses this run
    void change(Predicate<DurableStore> accepted) throws InterruptedException {
        var _ = insisting(store -> Optional.of(store).filter(accepted));
    }

    /// An outage is not the function's fault, so it counts as progress.
    private void pauseForOutage() throws InterruptedException {
        try {
            run.progressed();
            Thread.sleep(OUTAGE_PAUSE_MILLIS);
            run.progressed();
        } catch (InterruptedException e) {
            run.throwIfStopped();
            throw e;
        }
    }

    /// Interrupts the function if its call is cancelled, and the worker has not heard of it yet.
    public void throwIfCancelled() throws InterruptedException {
        if (run.replay().isOver()) {
            var _ = insisting(
                    store -> Optional.of(true).filter(_ -> !store.claims().isCancelled(run.runId())));
        }
    }

    /// Waits without a slot, and perhaps outside memory. It may return before a condition holds.
    ///
    /// @param seen [Run#notices] before the conditions were checked
    public void await(String reason, Wake wake, long seen) throws InterruptedException {
        run.replay().end();
        run.throwIfStopped();
        long kept = keptDeadline();
        if (kept <= runs.storeTime()) {
            run.deadline().set(kept);
            run.throwIfStopped();
        }
        long until = Math.min(wake.until(), kept);
        deadline = TaskContext.current().remaining().stream()
                .mapToLong(left -> runs.storeTime() + Millis.of(left))
                .findFirst();
        Runs.Timer timer = runs.setTimer(until, run::notice);
        try {
            var _ = run.waiting(
                    wake.atTheLatest(until).atTheLatest(deadline.orElse(until)).write(reason), () -> {
                        var size = new WaitingBudget.Size(heldBytes.get(), resultBytes.get(), results.get());
                        runs.budget().add(this, size, System.nanoTime()).forEach(Parent::park);
                        run.waits().awaitNoticeAfter(seen);
                        return true;
                    });
        } catch (InterruptedException e) {
            run.throwIfStopped();
            throw e;
        } finally {
            runs.budget().remove(this);
            runs.cancel(timer);
        }
    }

    void park() {
        if (run.park(deadline)) {
            runs.warnings().parked(run.claim());
        }
    }

    /// Leaving memory does not prolong `within`.
    private long keptDeadline() throws InterruptedException {
        return StoredOptions.runLimit(run.call()).isEmpty()
                ? Millis.MAX
                : insisting(store -> Optional.of(store.waits().deadline(run.runId())));
    }
}
