package dev.hypha.durable.internal.worker;

import dev.hypha.core.internal.bridge.CodeHashes;
import dev.hypha.core.internal.bridge.Heap;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.StableHash;
import dev.hypha.spi.UnitNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The runs of one worker, and what they hand to its thread: reports, notes, timers and free slots. Thread safe.
final class Runs {
    private final WorkerContext context;
    private final Alarm alarm;
    private final WaitingBudget<Parent> budget;
    private final RunWarnings warnings;

    /// Fair, so that a call that has waited continues before a new one is claimed.
    private final Semaphore slots;

    /// From the claim until the report is recorded, by the number of the call.
    private final Map<Long, Run> current = new ConcurrentHashMap<>();

    private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();
    private final Set<Run> changed = ConcurrentHashMap.newKeySet();
    private final NavigableSet<Timer> timers =
            new ConcurrentSkipListSet<>(Comparator.comparingLong(Timer::expires).thenComparingLong(Timer::number));
    private final Map<Long, Supplier<CodeHashes>> codeByFunction = new ConcurrentHashMap<>();
    private final AtomicLong timerNumbers = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile long storeTime;
    private volatile long firstStoreTime = Millis.MAX;
    private final AtomicBoolean slotWasFreed = new AtomicBoolean();
    private volatile boolean collecting;
    private volatile boolean retired;
    private volatile boolean stopped;

    /// A run whose report is not recorded yet.
    record Ended(Run run, Report report) {}

    /// Runs a quick action at a time of the store's clock.
    record Timer(long expires, long number, Runnable action) {}

    Runs(WorkerContext context, Alarm alarm) {
        this.context = context;
        this.alarm = alarm;
        this.budget = new WaitingBudget<>(context.waitingBytes(), Heap::isShort);
        this.warnings = new RunWarnings(context);
        this.slots = new Semaphore(context.concurrency(), true);
    }

    WorkerContext context() {
        return context;
    }

    RunWarnings warnings() {
        return warnings;
    }

    /// A version of a unit never changes, and must not be kept in memory.
    CodeHashes codeOf(Run run) {
        String unit = run.claim().call().kind().unit();
        FunctionDescriptor<?, ?> function = run.call().function();
        if (UnitNames.isPinned(unit)) {
            return new CodeHashes(StableHash.of(unit), StableHash.of(unit));
        }
        return (unit.isEmpty() ? watchOf(function) : context.host().watchCode(function)).get();
    }

    /// Empty if the function is not on this worker's class path.
    Optional<CodeHashes> codeOf(long function) {
        return Optional.ofNullable(codeByFunction.get(function))
                .or(() -> context.host().runnable().stream()
                        .filter(each -> each.id() == function)
                        .findAny()
                        .map(this::watchOf))
                .map(Supplier::get);
    }

    private Supplier<CodeHashes> watchOf(FunctionDescriptor<?, ?> function) {
        return codeByFunction.computeIfAbsent(function.id(), _ -> context.host().watchCode(function));
    }

    WaitingBudget<Parent> budget() {
        return budget;
    }

    // ---- the table

    void add(Run run) {
        @Nullable Run earlier = current.put(run.runId().seq(), run);
        if (earlier != null) {
            earlier.handBack();
        }
    }

    void remove(Run run) {
        current.remove(run.runId().seq(), run);
        changed.remove(run);
    }

    Optional<Run> find(long seq) {
        return Optional.ofNullable(current.get(seq));
    }

    Collection<Run> all() {
        return current.values();
    }

    void retire() {
        retired = true;
        all().forEach(Run::handBackIfCheap);
    }

    boolean isRetired() {
        return retired;
    }

    // ---- slots

    /// A run that has ended counts until it is recorded, because a crash would still lose it.
    int takeFreeSlots() {
        int drained = slots.hasQueuedThreads() ? 0 : slots.drainPermits();
        int unrecorded = Math.min(drained, ended.size());
        slots.release(unrecorded);
        return drained - unrecorded;
    }

    boolean hasFreeSlot() {
        return slots.availablePermits() > 0;
    }

    boolean takeSlotWasFreed() {
        return slotWasFreed.getAndSet(false);
    }

    boolean isSlotAwaited() {
        return slots.hasQueuedThreads();
    }

    boolean takeAllSlots() {
        return slots.tryAcquire(context.concurrency());
    }

    void awaitSlot() throws InterruptedException {
        slots.acquire();
    }

    /// Returns slots that the worker's thread has not used.
    void returnSlots(int count) {
        slots.release(count);
    }

    /// Returns the slots of a run.
    void freeSlots(int count) {
        if (count > 0) {
            slotWasFreed.lazySet(true);
        }
        slots.release(count);
        if (!collecting || isIdle()) {
            alarm.ring();
        }
    }

    private boolean isIdle() {
        return slots.availablePermits() == context.concurrency();
    }

    int running() {
        return (int) all().stream().filter(each -> each.waits().hasSlot()).count();
    }

    AtomicInteger waiting() {
        return waiting;
    }

    // ---- reports and notes

    void ended(Run run, Report report) {
        if (!stopped) {
            ended.add(new Ended(run, report));
        }
    }

    /// Takes no more reports. A node that is killed cancels its calls, which is not their outcome.
    void stop() {
        stopped = true;
    }

    /// Gives the other runs a moment to end too, so that short calls share their commits.
    void collect(long nanos) {
        if (ended.isEmpty()) {
            return;
        }
        collecting = true;
        long until = System.nanoTime() + nanos;
        while (!isIdle() && until - System.nanoTime() > 0) {
            alarm.await(until - System.nanoTime());
        }
        collecting = false;
    }

    Optional<Ended> nextEnded() {
        return Optional.ofNullable(ended.poll());
    }

    Set<Run> changed() {
        return changed;
    }

    // ---- timers

    Timer setTimer(long expires, Runnable action) {
        Timer timer = new Timer(expires, timerNumbers.incrementAndGet(), action);
        if (expires < Millis.MAX) {
            timers.add(timer);
            alarm.ring();
        }
        return timer;
    }

    void cancel(Timer timer) {
        timers.remove(timer);
    }

    OptionalLong nextTimer() {
        Iterator<Timer> first = timers.iterator();
        return first.hasNext() ? OptionalLong.of(first.next().expires()) : OptionalLong.empty();
    }

    /// The latest time that the store has told.
    long storeTime() {
        return storeTime;
    }

    /// When this worker first heard from the store.
    long firstStoreTime() {
        return firstStoreTime;
    }

    void fireTimers(long now) {
        if (firstStoreTime == Millis.MAX) {
            firstStoreTime = now;
        }
        storeTime = now;
        for (Iterator<Timer> all = timers.iterator(); all.hasNext(); ) {
            Timer each = all.next();
            if (each.expires() > now) {
                return;
            }
            all.remove();
            each.action().run();
        }
    }
}
