package dev.hypha.core.internal.caller;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.LogEntries;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.placement.internal.SpreadCounts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Data that only some spawned calls need: calls with a deadline, with a checkpoint, or with more than one
/// attempt.
public final class SpawnExtras {
    private static final Failure NOT_PLACED = new Failure.NotStarted("not placed");

    /// For calls that need none of this data. Must not be changed.
    public static final SpawnExtras NONE = new SpawnExtras();

    // ---- the deadline

    /// By `System.nanoTime()`, 0 for none.
    public long deadlineNanos;

    public Duration timeout = Duration.ZERO;

    @Nullable
    Future<?> deadlineTimer;

    // ---- placement

    /// The nodes that have refused the current attempt. It is replaced, not changed, so most calls need no set.
    public volatile Set<Object> tried = Set.of();

    public volatile Failure lastRefusal = NOT_PLACED;
    /// When the wait for nodes ends, by `System.nanoTime()`; 0 if it has not begun.
    public long placingUntilNanos;

    private boolean waitsForDrain;

    /// Why no node may run the call, while its retry policy lets it wait for one.
    public volatile @Nullable Failure lacksWorker;

    public long waitedForWorkersNanos;

    /// Whether one of the nodes that have refused the attempt will take it when other large calls have ended, or
    /// when it has loaded the unit.
    public volatile boolean fitsLater;

    /// How often the call has waited for that.
    public int laterWaits;

    /// Whether the call has come back because its node drains or was lost.
    public volatile boolean needsSuccessor;

    /// Whether the balancing of processors has had the call.
    public volatile boolean isBalanced;

    /// The node for which the call was taken back.
    public volatile @Nullable NodeId movesTo;

    public volatile boolean pending;
    public volatile int pendingSinceMillis;

    public volatile SpreadCounts.@Nullable Ticket ticket;

    /// The rate of the call's scope.
    public @Nullable StartRate rate;

    /// The last attempt that the rate has let through.
    public volatile int ratedAttempt;

    // ---- earlier attempts

    /// The number of the current attempt, from 1.
    public int attempt = 1;

    /// How the last attempt ended that may have run.
    public volatile @Nullable Failure lastRun;

    /// The number of attempts that ended because their nodes drained. They do not count as retries.
    public int moves;

    /// The nodes on which attempts have failed. It is replaced, not changed, because other threads read it.
    public volatile Set<NodeId> failedAt = Set.of();

    /// The nodes that were lost with the call.
    private volatile List<NodeId> lostNodes = List.of();

    // ---- data that is sent with the call

    /// The identities on whose behalf the call is made, if they differ from those of its parent.
    @Nullable
    public Callers callers;

    /// The task that has detached the call.
    @Nullable
    public TaskId detachedFrom;

    public int inheritedPriority;

    public LogEntries logEntries = LogEntries.NONE;

    /// Whether the callee of this detached call runs it without this node, and logs its failure.
    public volatile boolean handedOver;

    /// The node that may have run this detached call already, and to which it was sent again.
    public volatile @Nullable NodeId onlyNode;

    /// A copy of the arguments as they were when the call was spawned, which no function has got. The program may have
    /// changed its own since.
    public volatile @Nullable Object arguments;

    public volatile Progress progress = Progress.NONE;
    public volatile @Nullable Checkpoint checkpoint;

    /// The checkpoint from which the current attempt started, if it runs on this node.
    @Nullable
    public Checkpoint restored;

    private List<Runnable> whenSettled = List.of();

    /// Sets the deadline, and starts its timer with the nanoseconds that remain.
    public void startDeadline(TimeLimit limit, LongFunction<Future<?>> timer) {
        deadlineNanos = limit.untilNanos();
        timeout = limit.time();
        if (!limit.isOver()) {
            deadlineTimer = timer.apply(limit.remainingNanos());
        }
    }

    /// Records how an attempt ended that may have run, before another one follows.
    public void hasRun(Failure ended) {
        lastRun = ended;
        placingUntilNanos = 0;
    }

    /// Prepares the current attempt to start on this node, from the last checkpoint if there is one. Does nothing
    /// for [#NONE].
    public void restoreHere() {
        if (checkpoint != null) {
            restored = checkpoint;
        }
    }

    /// Records the node of a failed attempt. A second failure on one node begins a new round over all nodes.
    public void failedAt(NodeId node) {
        Set<NodeId> all = new HashSet<>(failedAt.contains(node) ? Set.of() : failedAt);
        all.add(node);
        failedAt = all;
    }

    public void refusedBy(NodeId node) {
        Set<Object> all = new HashSet<>(tried);
        all.add(node);
        tried = all;
    }

    public void lostWith(NodeId lost) {
        lostNodes =
                Stream.concat(lostNodes.stream(), Stream.of(lost)).distinct().toList();
    }

    public List<NodeId> lostNodes() {
        return lostNodes;
    }

    /// The failure of a call that no node accepts any more. If an earlier attempt may have run, this is the
    /// failure of that attempt, whatever the reason of the refusal.
    public Failure whenUnplaced(Failure refusal) {
        @Nullable Failure ran = lastRun;
        return ran == null || (ran instanceof Failure.Threw && refusal.code().equals(UnitOffers.MISSING))
                ? refusal
                : ran;
    }

    /// The outcome of a call that an event ends. It never denies that an attempt may have run.
    ///
    /// @param state the state that the event replaces
    /// @param failure what has happened to the last attempt
    public Failure outcome(CallerState.Event event, long state, Failure failure) {
        @Nullable Failure ran = lastRun;
        if (ran != null) {
            return afterRun(ran, failure);
        }
        if (event == CallerState.Event.EXPIRE && CallerState.mayHaveRun(state)) {
            return new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, timeout);
        }
        if (event == CallerState.Event.EXPIRE && CallerState.isQueued(state)) {
            return new Failure.TimedOut(Failure.TimedOut.Phase.QUEUED, timeout);
        }
        return failure;
    }

    private Failure afterRun(Failure ran, Failure failure) {
        return switch (failure) {
            case Failure.TimedOut late when !late.exceededTimeLimit() -> Failure.TimedOut.after(ran, timeout);
            case Failure _ when failure.mayHaveRun() -> failure;
            case Failure.Cancelled _ -> new Failure.Cancelled(true, false);
            case Failure.Incompatible _, Failure.Denied _ ->
                new Failure.Incompatible(
                        failure.code(),
                        "the call cannot be retried, because " + failure.message() + ". Its last attempt: "
                                + ran.message(),
                        true);
            default -> ran;
        };
    }

    /// Begins the wait for nodes, if it has not begun.
    ///
    /// @param drain the time that a draining node may take before it can return; it is added once
    /// @return whether the wait has lasted long enough
    public boolean hasWaitedLongEnough(Duration most, Duration drain) {
        long now = System.nanoTime();
        if (placingUntilNanos == 0) {
            placingUntilNanos = TimeLimit.of(most).untilNanos();
            waitsForDrain = false;
        }
        if (!waitsForDrain && drain.isPositive() && most.isPositive()) {
            waitsForDrain = true;
            placingUntilNanos += TimeLimit.saturatedNanos(drain);
        }
        return now - placingUntilNanos >= 0;
    }

    /// The reason why the call is between two attempts, if it is.
    public Optional<String> waitsFor() {
        if (!pending) {
            return Optional.empty();
        }
        if (rate != null && ratedAttempt == 0) {
            return Optional.of("it waits for the rate of its scope");
        }
        @Nullable Failure why = lacksWorker;
        if (why != null) {
            return Optional.of("it waits for a worker while its retry policy has time left; " + why.message());
        }
        return Optional.of(
                tried.isEmpty() && lastRun == null
                        ? "no node takes it yet"
                        : "it waits for its next attempt; the last one: "
                                + whenUnplaced(lastRefusal).message());
    }

    /// The size of the checkpoint from which the next attempt would continue.
    public Optional<Integer> checkpointBytes() {
        return Optional.ofNullable(checkpoint).map(it -> Math.toIntExact(it.size()));
    }

    /// Stops counting the call for the domain of its node, if it was counted.
    public void leaveDomain() {
        SpreadCounts.@Nullable Ticket held = ticket;
        if (held != null) {
            held.giveBack();
        }
    }

    /// Frees resources after the call has ended. May be called by any thread, and several times.
    public synchronized void release() {
        arguments = null;
        if (deadlineTimer != null) {
            deadlineTimer.cancel(false);
        }
    }

    public synchronized void whenSettled(Runnable action) {
        whenSettled = Stream.concat(whenSettled.stream(), Stream.of(action)).toList();
    }

    /// Runs the actions that wait for the call to be settled, each once.
    public void settled() {
        List<Runnable> actions;
        synchronized (this) {
            actions = whenSettled;
            whenSettled = List.of();
        }
        actions.forEach(Runnable::run);
    }
}
