package dev.hypha.core.internal.callee;

import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.spi.internal.ErrorGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Limits how many calls run at the same time on a node, and how many wait. Waiting calls start by priority, then in
/// the order of arrival.
///
/// The gate consists of three counters and lock-free queues. If a slot is free and no call waits, a new call costs
/// one compare-and-set. Taken slots and returned slots are counted separately, because this usually happens on
/// different CPUs: taking a slot reads the other counter only if its last known value leaves no free slot. A thread
/// that queues a call checks for a free slot afterwards, and a thread that frees a slot checks the queue afterwards,
/// so that one of them starts the call. A running call that waits for another call lends out its slot, so that calls
/// which wait for their children cannot fill the node and starve them. So does a call that is set aside
/// because it waits for a processor.
///
/// @param <C> the type that represents calls
public final class Gate<C extends QueuedCall> {
    /// The result of a request for a slot.
    public enum Entry {
        RUN,
        WAIT,
        FULL,
        /// The call needs no slot: it was refused, or receives the outcome of another call.
        SETTLED
    }

    private static final int COUNTERS = 64;
    /// The index of the number of slots that were taken so far.
    private static final int TAKEN = 16;
    /// The index of the number of slots that were given back so far.
    private static final int LEFT = 32;

    private static final int QUEUED = 48;
    /// The index of the last known value of [#LEFT]. It is next to [#TAKEN], because the same threads use both.
    private static final int LEFT_SEEN = TAKEN + 1;

    private final int limit;
    private final int queueLimit;
    /// Starts a call that has waited and now holds a slot.
    private final Consumer<C> starter;
    /// [#TAKEN], [#LEFT] and [#QUEUED], each on its own cache line.
    private final AtomicLongArray counters = new AtomicLongArray(COUNTERS);
    /// Waiting calls of priority 0, which most calls have.
    private final Queue<C> queue = new ConcurrentLinkedQueue<>();

    private final ConcurrentSkipListSet<Prioritized<C>> before = new ConcurrentSkipListSet<>();
    private final ConcurrentSkipListSet<Prioritized<C>> after = new ConcurrentSkipListSet<>();
    /// Whether there ever was a call of another priority. If not, the queues for those need not be checked.
    private volatile boolean prioritized;

    /// The number of slots that calls have taken again after lending them out.
    private final LongAdder reentered = new LongAdder();

    private final AtomicLong arrivals = new AtomicLong();

    /// The queues keep the entries of up to this many calls that no longer wait, or of as many as there are
    /// waiting calls.
    private static final int LEFT_PLACES_MAX = 1_024;

    /// The number of calls that were removed since their entries were last cleared from the queues.
    private final AtomicInteger leftPlaces = new AtomicInteger();

    /// A call that is set aside takes an eighth of this, far more than one in the queue.
    private static final long HEAP_BYTES_PER_ASIDE = 4_096;

    /// The number of calls that are set aside. Those beyond [#lentMax] keep their slots, so that further calls wait
    /// here.
    private final AtomicInteger aside = new AtomicInteger();

    private final int lentMax;

    /// The number of further calls that are set aside, and [keep][QueuedCall#keepsSlot] their slots in any case.
    private final AtomicInteger asideWithSlot = new AtomicInteger();

    private final Object room = new Object();
    private volatile boolean someoneWaitsForRoom;

    public Gate(int limit, int queueLimit, Consumer<C> starter) {
        this.limit = limit;
        this.queueLimit = queueLimit;
        this.starter = starter;
        this.lentMax = (int) Math.min(queueLimit, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_ASIDE);
    }

    /// Requests a slot.
    ///
    /// @return [Entry#RUN] if the call has one, [Entry#WAIT] if a later [#leave] will start it
    public Entry enter(C execution, int priority) {
        return enter(execution, priority, queueLimit - lent());
    }

    /// Requests a slot for a call that has already waited for resources. The limit of the queue does not apply
    /// to it.
    public Entry enterQueued(C execution, int priority) {
        return enter(execution, priority, Integer.MAX_VALUE);
    }

    private Entry enter(C execution, int priority, int waitingMax) {
        if (counters.get(QUEUED) == 0 && tryTake()) {
            return grant(execution);
        }
        if (counters.incrementAndGet(QUEUED) > waitingMax) {
            counters.decrementAndGet(QUEUED);
            return tryTake() ? grant(execution) : Entry.FULL;
        }
        execution.state().waitFor(Wait.SLOT);
        if (priority == 0) {
            queue.add(execution);
        } else {
            prioritized = true;
            (priority > 0 ? before : after).add(new Prioritized<>(execution, priority, arrivals.incrementAndGet()));
        }
        startWaiting();
        return Entry.WAIT;
    }

    private Entry grant(C execution) {
        execution.state().hold(CalleeState.SLOT);
        return Entry.RUN;
    }

    private boolean tryTake() {
        while (true) {
            long taken = counters.get(TAKEN);
            if (taken - counters.getOpaque(LEFT_SEEN) >= limit) {
                long left = counters.get(LEFT);
                if (taken - left >= limit) {
                    if (taken == counters.get(TAKEN)) {
                        return false;
                    }
                    continue; // `taken` is outdated, so try again
                }
                counters.setOpaque(LEFT_SEEN, left);
            }
            if (counters.compareAndSet(TAKEN, taken, taken + 1)) {
                return true;
            }
        }
    }

    private void giveBack() {
        counters.incrementAndGet(LEFT);
    }

    /// Passes the slot to a waiting call, or gives it back.
    public void leave() {
        if (counters.get(QUEUED) > 0 && running() <= limit) {
            @Nullable C next = poll();
            if (next != null) {
                grant(next);
                starter.accept(next);
                return;
            }
        }
        giveBack();
        if (counters.get(QUEUED) > 0) {
            startWaiting();
        }
    }

    /// Takes a slot again that was lent out, even if this exceeds the limit.
    ///
    /// @return false if the call is over, so that this thread must [#leave]
    public boolean reenter(C execution) {
        reentered.increment();
        counters.incrementAndGet(TAKEN);
        return execution.state().hold(CalleeState.SLOT);
    }

    /// Counts a call that has a slot, and waits for a processor.
    ///
    /// @return whether it must [#leave]
    public boolean setAside(C execution) {
        if (execution.keepsSlot()) {
            asideWithSlot.incrementAndGet();
            return false;
        }
        return aside.incrementAndGet() <= lentMax;
    }

    /// Requests a slot for a call that was set aside, and now holds a processor. It goes before all others.
    public Entry resume(C execution) {
        if (execution.keepsSlot()) {
            asideWithSlot.decrementAndGet();
            return grant(execution);
        }
        Entry entry = enterQueued(execution, Integer.MAX_VALUE);
        reentered.increment();
        endAside(execution);
        return entry;
    }

    /// Queues a call that has been [removed][#remove] after [#resume], before the others of its priority.
    public void requeue(C execution) {
        int priority = execution.priority();
        before.removeIf(each -> each.execution.equals(execution));
        counters.incrementAndGet(QUEUED);
        execution.state().waitFor(Wait.SLOT);
        ErrorGuard.untilMemory(() -> (priority >= 0 ? before : after)
                .add(new Prioritized<>(execution, priority, Long.MIN_VALUE + arrivals.incrementAndGet())));
        startWaiting();
    }

    /// Stops counting a call that was set aside.
    public void endAside(C execution) {
        if (execution.keepsSlot()) {
            asideWithSlot.decrementAndGet();
            leave();
        } else if (aside.getAndDecrement() > lentMax) {
            leave();
        }
    }

    public int aside() {
        return aside.get() + asideWithSlot.get();
    }

    private int lent() {
        return Math.min(aside.get(), lentMax);
    }

    /// The number of calls that have a slot, or wait for one or for a processor.
    public long load() {
        return (long) running() + queued() + lent();
    }

    private void startWaiting() {
        while (counters.get(QUEUED) > 0 && tryTake()) {
            @Nullable C next = poll();
            if (next != null) {
                grant(next);
                starter.accept(next);
            } else {
                giveBack();
                if (isEmpty()) {
                    return; // a call that is counted but not yet in the queue will check again itself
                }
            }
        }
    }

    private boolean isEmpty() {
        return queue.isEmpty() && (!prioritized || (before.isEmpty() && after.isEmpty()));
    }

    /// Removes and returns the next call that still waits, or null.
    private @Nullable C poll() {
        while (true) {
            @Nullable C next = first();
            if (next == null || stopsWaiting(next)) {
                return next;
            }
        }
    }

    private @Nullable C first() {
        if (!prioritized) {
            return queue.poll();
        }
        @Nullable Prioritized<C> first = before.pollFirst();
        if (first != null) {
            return first.execution;
        }
        @Nullable C next = queue.poll();
        if (next != null) {
            return next;
        }
        @Nullable Prioritized<C> last = after.pollFirst();
        return last == null ? null : last.execution;
    }

    /// Removes a waiting call. Its entry in the queue is skipped, or cleared later.
    ///
    /// @return true if the call still waited; the caller of this method must then end it
    public boolean remove(C execution) {
        if (!stopsWaiting(execution)) {
            return false;
        }
        int places = leftPlaces.incrementAndGet();
        if (places > LEFT_PLACES_MAX && places > queued() && leftPlaces.compareAndSet(places, 0)) {
            clearLeftPlaces();
        }
        return true;
    }

    /// Clears the entries of calls that no longer wait. Otherwise these calls would stay in memory as long as no
    /// slot becomes free.
    private void clearLeftPlaces() {
        queue.removeIf(each -> !each.state().waitsFor(Wait.SLOT));
        before.removeIf(each -> !each.execution.state().waitsFor(Wait.SLOT));
        after.removeIf(each -> !each.execution.state().waitsFor(Wait.SLOT));
    }

    private boolean stopsWaiting(C execution) {
        if (!execution.state().leave(Wait.SLOT)) {
            return false;
        }
        counters.decrementAndGet(QUEUED);
        if (someoneWaitsForRoom) {
            synchronized (room) {
                room.notifyAll();
            }
        }
        return true;
    }

    /// The calls that wait.
    public List<C> waiting() {
        List<C> waiting = new ArrayList<>(queue);
        before.forEach(each -> waiting.add(each.execution));
        after.forEach(each -> waiting.add(each.execution));
        waiting.removeIf(each -> !each.state().waitsFor(Wait.SLOT));
        return waiting;
    }

    /// Waits until the queue has room.
    /// It also returns when the call must stop.
    public void awaitRoom(C execution) throws InterruptedException {
        synchronized (room) {
            someoneWaitsForRoom = true;
            while (counters.get(QUEUED) >= queueLimit - lent()
                    && running() >= limit
                    && !execution.state().isStopping()) {
                room.wait(ROOM_LOOK_MILLIS);
            }
        }
    }

    /// With a queue length of 0, a slot can become free without a notification. Therefore [#awaitRoom] also
    /// checks periodically.
    private static final long ROOM_LOOK_MILLIS = 10;

    public int limit() {
        return limit;
    }

    /// The number of calls that have taken a slot so far.
    public long admitted() {
        return counters.get(TAKEN) - reentered.sum();
    }

    /// The number of slots that are free for new calls: none as long as a call waits.
    public int free() {
        return counters.get(QUEUED) > 0 ? 0 : Math.max(0, limit - running());
    }

    /// Visits the waiting calls in the order in which they would start.
    ///
    /// @param goesOn returns whether to visit the next call
    public void look(Predicate<C> goesOn) {
        Stream<C> calls = prioritized
                ? Stream.concat(Stream.concat(inOrder(before), queue.stream()), inOrder(after))
                : queue.stream();
        boolean unusedAll =
                calls.filter(each -> each.state().waitsFor(Wait.SLOT)).allMatch(goesOn);
    }

    private Stream<C> inOrder(Set<Prioritized<C>> calls) {
        return calls.stream().map(each -> each.execution);
    }

    public int running() {
        long left = counters.get(LEFT); // read first, so that it is never more than the taken slots
        return (int) (counters.get(TAKEN) - left);
    }

    public int queued() {
        return (int) counters.get(QUEUED);
    }

    private record Prioritized<C>(C execution, int priority, long arrival) implements Comparable<Prioritized<C>> {
        @Override
        public int compareTo(Prioritized<C> other) {
            int byPriority = Integer.compare(other.priority, priority);
            return byPriority != 0 ? byPriority : Long.compare(arrival, other.arrival);
        }
    }
}
