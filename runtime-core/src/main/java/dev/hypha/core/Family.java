package dev.hypha.core;

import dev.hypha.core.internal.channels.ChannelEnd;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Demands;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The unfinished calls that a running call has spawned, its open ends of channels, and the actions to run when it is
/// asked to stop.
///
/// The children form a doubly linked list through the calls themselves, so that a million of them need no
/// more memory.
final class Family {
    private static final int CHILDREN_LISTED_MAX = 100;

    private @Nullable SpawnedCall<?> first;
    private @Nullable ChildCounts counts;
    private boolean ended;
    private List<Runnable> endings = List.of();
    private volatile List<Unit> usedUnits = List.of();
    private boolean requested;
    private KeyedOutcomes.@Nullable Keyed keyed;
    private KeyedOutcomes.@Nullable Keyed followed;
    private int waitingThreads;
    private Demands demands = Demands.NONE;
    private String evictedWhy = "";
    private @Nullable Future<?> eviction;
    private long evictionSinceNanos;
    private @Nullable List<Runnable> listeners;
    private @Nullable Set<ChannelEnd> channelEnds;
    private volatile @Nullable Callers callers;
    private volatile @Nullable TaskLog log;
    private volatile @Nullable TaskLocks locks;

    /// The thread to which the call has handed its work, if it has.
    volatile @Nullable Supplier<Optional<Thread>> worker;

    /// The callers of the children. They are kept here, so that a child need not ask all of its ancestors.
    Callers callers(Execution owner) {
        @Nullable Callers known = callers;
        if (known == null) {
            known = owner.callers();
            callers = known;
        }
        return known;
    }

    /// The locks of the call, created on first use.
    synchronized TaskLocks locks(Execution owner) {
        @Nullable TaskLocks existing = locks;
        if (existing == null) {
            existing = new TaskLocks(owner, ended || owner.hasEnded());
            locks = existing;
        }
        return existing;
    }

    /// The last log lines of the call, created on first use.
    synchronized TaskLog log() {
        @Nullable TaskLog existing = log;
        if (existing == null) {
            existing = new TaskLog();
            log = existing;
        }
        return existing;
    }

    @Nullable
    TaskLog logOrNull() {
        return log;
    }

    synchronized boolean hasChildren() {
        return first != null;
    }

    /// Adds a child.
    ///
    /// @return false if the parent has ended: the child must not start
    synchronized boolean add(SpawnedCall<?> child) {
        if (ended) {
            return false;
        }
        child.nextSibling = first;
        if (first != null) {
            first.previousSibling = child;
        }
        first = child;
        if (counts == null) {
            counts = new ChildCounts();
        }
        counts.spawned();
        return true;
    }

    synchronized void remove(SpawnedCall<?> child) {
        @Nullable SpawnedCall<?> next = child.nextSibling;
        @Nullable SpawnedCall<?> previous = child.previousSibling;
        if (previous != null) {
            previous.nextSibling = next;
        } else if (first == child) {
            first = next;
        } else {
            return;
        }
        if (next != null) {
            next.previousSibling = previous;
        }
        child.nextSibling = null;
        child.previousSibling = null;
        Objects.requireNonNull(counts).ended(child);
    }

    /// The calls that wait for the outcome of this one, if it has an idempotency key.
    synchronized KeyedOutcomes.@Nullable Keyed keyed() {
        return keyed;
    }

    /// Records that the call waits for another one with the same idempotency key.
    synchronized void follows(KeyedOutcomes.Keyed first) {
        followed = first;
    }

    synchronized boolean isFollowing() {
        return followed != null;
    }

    /// Stops waiting for the other call.
    ///
    /// @return whether the call waited
    boolean leaveFirst(Lifecycle follower) {
        KeyedOutcomes.@Nullable Keyed first;
        synchronized (this) {
            first = followed;
        }
        return first != null && first.leave(follower);
    }

    /// Records that a thread of the call begins to wait for another call. This can be the thread of the function,
    /// or one that the function has forked.
    ///
    /// @return true if no other thread of the call waits
    synchronized boolean beginsToWait() {
        return waitingThreads++ == 0;
    }

    /// Records that a thread of the call has stopped waiting.
    ///
    /// @return true if no other thread of the call waits
    synchronized boolean endsToWait() {
        return --waitingThreads == 0;
    }

    /// The demands of a call that came from another node.
    Demands demands() {
        return demands;
    }

    void demands(Demands asked) {
        demands = asked;
    }

    /// The reason why the call is evicted; empty if it is not.
    synchronized String evictedWhy() {
        return evictedWhy;
    }

    synchronized void evicted(String reason) {
        evictedWhy = reason;
    }

    /// Plans the eviction. The time begins when an eviction is planned for the first time.
    synchronized void evictAfter(long nanos, Timers timers, Runnable action) {
        long now = System.nanoTime();
        if (eviction == null) {
            evictionSinceNanos = now;
        } else {
            eviction.cancel(false);
        }
        eviction = timers.afterNanos(nanos - (now - evictionSinceNanos), action);
    }

    synchronized void evictNever() {
        if (eviction != null) {
            eviction.cancel(false);
            eviction = null;
        }
    }

    synchronized void keyed(KeyedOutcomes.Keyed first) {
        keyed = first;
        followed = null;
    }

    /// Adds an end of a channel, to be closed with the parent.
    ///
    /// @return false if the parent has ended: the end must not open
    synchronized boolean addEnd(ChannelEnd end) {
        if (ended) {
            return false;
        }
        if (channelEnds == null) {
            channelEnds = new HashSet<>();
        }
        return channelEnds.add(end);
    }

    synchronized void removeEnd(ChannelEnd end) {
        if (channelEnds != null) {
            channelEnds.remove(end);
        }
    }

    /// Ends the children, channels and locks, because the parent's function has returned or was abandoned.
    void end() {
        List<ChannelEnd> open;
        synchronized (this) {
            ended = true;
            open = channelEnds == null ? List.of() : List.copyOf(channelEnds);
        }
        cancelChildren();
        leaveUnits();
        runEndings();
        for (ChannelEnd each : open) {
            each.ownerEnded();
        }
        releaseLocks();
    }

    void releaseLocks() {
        @Nullable TaskLocks held = locks;
        if (held != null) {
            held.end();
        }
    }

    void cancelChildren() {
        for (SpawnedCall<?> child : children()) {
            child.cancel();
        }
    }

    synchronized List<SpawnedCall<?>> children() {
        List<SpawnedCall<?>> children = new ArrayList<>();
        for (SpawnedCall<?> child = first; child != null; child = child.nextSibling) {
            children.add(child);
        }
        return children;
    }

    /// Whether one of the newest children waits for resources: on this node, or in the queue of another one.
    synchronized boolean hasChildWaitingForResources() {
        int left = CHILDREN_LISTED_MAX;
        for (SpawnedCall<?> child = first; child != null && left-- > 0; child = child.nextSibling) {
            boolean waits = child.target() instanceof LocalExecution here
                    ? here.has(Lifecycle.RESERVING)
                    : child.isQueuedThere();
            if (waits && !child.call().placement().rules().resources().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// The children, as operators see them.
    TaskDetails.Kin kin() {
        List<SpawnedCall<?>> children = children();
        List<TaskDetails.Child> some = children.stream()
                .skip(Math.max(0, children.size() - CHILDREN_LISTED_MAX)) // the oldest are last, and may be stuck
                .map(each ->
                        new TaskDetails.Child(each.id(), each.call().function().name()))
                .toList();
        return new TaskDetails.Kin(Optional.empty(), some, children.size());
    }

    /// Counts the children, if there were any.
    ///
    /// @param hasEnded whether the parent has ended, which cancels the unfinished ones
    synchronized Optional<FanOut> fanOut(int attempt, boolean hasEnded) {
        return Optional.ofNullable(counts).map(it -> it.with(hasEnded ? List.of() : children(), attempt));
    }

    void onRequest(Runnable action, Lifecycle parent) {
        synchronized (this) {
            if (!requested && !parent.isRequested()) {
                if (listeners == null) {
                    listeners = new ArrayList<>();
                }
                listeners.add(action);
                return;
            }
        }
        action.run();
    }

    /// Returns the actions to run because the call is asked to stop. Later ones run at once.
    synchronized List<Runnable> takeListeners() {
        requested = true;
        List<Runnable> actions = listeners == null ? List.of() : listeners;
        listeners = null;
        return actions;
    }

    // ---- the units whose parts the call uses, such as the program of a job

    /// Takes over a unit that was entered.
    synchronized void uses(Unit entered) {
        if (ended || usedUnits.contains(entered)) {
            entered.leave();
        } else {
            usedUnits = Stream.concat(usedUnits.stream(), Stream.of(entered)).toList();
        }
    }

    private void leaveUnits() {
        List<Unit> used = usedUnits;
        if (!used.isEmpty()) {
            usedUnits = List.of();
            used.forEach(Unit::leave);
        }
    }

    /// Runs an action at the end of the call.
    ///
    /// @return false if the call has this action already, or has ended
    synchronized boolean atEnd(Runnable action) {
        if (ended || endings.contains(action)) {
            return false;
        }
        endings = Stream.concat(endings.stream(), Stream.of(action)).toList();
        return true;
    }

    private void runEndings() {
        List<Runnable> all;
        synchronized (this) {
            all = endings;
            endings = List.of();
        }
        all.forEach(Runnable::run);
    }
}
