package dev.hypha.core;

import dev.hypha.Cancellation;
import dev.hypha.core.internal.bridge.OutcomeCheck;
import dev.hypha.core.internal.callee.ProcessTrees;
import dev.hypha.core.internal.channels.ChannelEnd;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.ProgramsFrame;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.core.internal.support.Timers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What only some calls on this node have: children, ends of channels, locks, and actions to run when they are
/// asked to stop.
final class Family {
    private final Children children = new Children();

    private boolean ended;
    private List<Runnable> endings = List.of();
    private volatile List<Unit> usedUnits = List.of();
    private boolean requested;
    private final AtomicInteger waitingThreads = new AtomicInteger();
    private String evictedWhy = "";
    private @Nullable Future<?> eviction;
    private long evictionSinceNanos;
    private @Nullable List<Runnable> listeners;
    private @Nullable Set<ChannelEnd> channelEnds;
    private volatile @Nullable Callers callers;
    private volatile @Nullable TreePlace placeOfChildren;
    private volatile @Nullable TaskLog log;
    private volatile @Nullable TaskLocks locks;
    private volatile @Nullable AttemptFiles files;
    private @Nullable OutcomeCheck outcomeCheck;
    private boolean hasReturned;

    /// The thread to which the call has handed its work, if it has.
    volatile @Nullable Supplier<Optional<Thread>> worker;

    /// Where the function was last seen, if it runs in another process.
    volatile @Nullable List<StackTraceElement> relayedStack;

    /// Set when the function of a call with a time limit begins.
    volatile @Nullable AttemptLimit limit;

    /// Set when the call starts the first of its [Programs].
    volatile @Nullable ProcessTrees programs;

    /// Set when the call ends while its function runs.
    volatile boolean isAbandoned;

    /// Of the programs that it and its nested calls have started.
    private volatile Map<String, Long> programHashes = Map.of();

    Map<String, Long> programHashes() {
        return programHashes;
    }

    synchronized void addPrograms(Map<String, Long> hashes) {
        Map<String, Long> all = new HashMap<>(programHashes);
        hashes.forEach((name, hash) -> {
            if (all.size() < ProgramsFrame.PROGRAMS_MAX && name.length() <= ProgramsFrame.NAME_LENGTH_MAX) {
                all.putIfAbsent(name, hash);
            }
        });
        programHashes = Map.copyOf(all);
    }

    /// The callers of the children. They are kept here, so that a child need not ask all of its ancestors.
    Callers callers(Execution owner) {
        @Nullable Callers known = callers;
        if (known == null) {
            known = owner.callers();
            callers = known;
        }
        return known;
    }

    /// Kept here for the same reason.
    TreePlace placeOfChildren(Execution owner) {
        @Nullable TreePlace known = placeOfChildren;
        if (known == null) {
            known = owner.place().ofChildren();
            placeOfChildren = known;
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

    /// The files of the call, created on first use.
    synchronized AttemptFiles files(Execution owner) {
        @Nullable AttemptFiles existing = files;
        if (existing == null) {
            existing = new AttemptFiles(owner);
            files = existing;
        }
        return existing;
    }

    /// Deletes them. That comes after [#end], as the result may be among them.
    void deleteFiles() {
        @Nullable AttemptFiles existing = files;
        if (existing != null) {
            existing.close();
        }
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

    Children children() {
        return children;
    }

    /// Records that a thread of the call begins to wait for another call. This can be the thread of the function,
    /// or one that the function has forked.
    ///
    /// @return true if no other thread of the call waits
    boolean beginsToWait() {
        return waitingThreads.getAndIncrement() == 0;
    }

    /// Records that a thread of the call has stopped waiting.
    ///
    /// @return true if no other thread of the call waits
    boolean endsToWait() {
        return waitingThreads.decrementAndGet() == 0;
    }

    boolean isWaiting() {
        return waitingThreads.get() > 0;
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
        children.end();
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

    void onRequest(Runnable action, Cancellation parent) {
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

    /// Returns false if the function has returned.
    synchronized boolean checkOutcome(OutcomeCheck check) {
        if (!hasReturned) {
            outcomeCheck = check;
        }
        return !hasReturned;
    }

    synchronized @Nullable OutcomeCheck takeOutcomeCheck() {
        @Nullable OutcomeCheck check = outcomeCheck;
        outcomeCheck = null;
        hasReturned = true;
        return check;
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
