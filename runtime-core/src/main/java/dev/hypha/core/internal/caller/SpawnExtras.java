package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.placement.internal.SpreadCounts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What only some spawned calls need, such as those with a deadline, a checkpoint, a wait or a second attempt.
public final class SpawnExtras {
    /// For calls that need none of this. Neither it nor its parts may be changed.
    public static final SpawnExtras NONE = new SpawnExtras();

    private final AttemptHistory history = new AttemptHistory();
    private final NodeSearch search = new NodeSearch();
    private final CallWaits waits = new CallWaits();

    // Set by the spawning thread, before the call is placed.
    private SpawnContext context = SpawnContext.NONE;
    private @Nullable StartRate rate;
    private long deadlineNanos;
    private Duration timeout = Duration.ZERO;
    private @Nullable Future<?> deadlineTimer;

    private volatile SpreadCounts.@Nullable Ticket domainTicket;
    private volatile boolean isBalanced;
    private volatile boolean isHandedOver;
    private volatile @Nullable Object savedArguments;
    private volatile Progress progress = Progress.NONE;
    private volatile Map<String, Long> programs = Map.of();
    private volatile @Nullable Checkpoint checkpoint;
    private @Nullable Checkpoint restoredCheckpoint;

    @GuardedBy("this")
    private List<Runnable> whenSettled = List.of();

    public AttemptHistory history() {
        return history;
    }

    public NodeSearch search() {
        return search;
    }

    public CallWaits waits() {
        return waits;
    }

    // ---- spawning

    public void spawnedIn(SpawnContext spawning) {
        context = spawning;
    }

    public void actFor(Callers callers) {
        context = new SpawnContext(
                callers, context.detachedFrom(), context.place(), context.priority(), context.callerContext());
    }

    public SpawnContext context() {
        return context;
    }

    /// Lets each attempt wait for the rate of the call's scope.
    public void limitBy(StartRate ofScope) {
        rate = ofScope;
    }

    /// Sets the deadline, and starts its timer with the nanoseconds that remain.
    public void startDeadline(TimeLimit limit, LongFunction<Future<?>> timer) {
        deadlineNanos = limit.untilNanos();
        timeout = limit.time();
        if (!limit.isOver()) {
            deadlineTimer = timer.apply(limit.remainingNanos());
        }
    }

    /// By `System.nanoTime()`, 0 for none.
    public long deadlineNanos() {
        return deadlineNanos;
    }

    public Duration timeout() {
        return timeout;
    }

    public boolean hasUsedHalfOfItsTime() {
        return deadlineNanos != 0 && deadlineNanos - System.nanoTime() < TimeLimit.saturatedNanos(timeout) / 2;
    }

    // ---- placing

    /// The wait for the rate of the scope, if the current attempt has yet to pass one.
    public @Nullable WaitReason rateAhead() {
        return rate == null || waits.hasPassedRate(history.attempt())
                ? null
                : new WaitReason.Rate(rate, history.attempt());
    }

    /// Explains to people why the call is pending, if it is.
    public Optional<String> waitsFor() {
        return waits.reason().map(this::explain);
    }

    private String explain(WaitReason reason) {
        if (reason instanceof WaitReason.Rate rated && rated.attempt() == 1) {
            return "it waits for the rate of its scope";
        }
        if (reason instanceof WaitReason.NewWorker worker) {
            return "it waits for a worker while its retry policy has time left; "
                    + worker.why().message();
        }
        return search.refusingNodes().isEmpty() && history.lastRun() == null
                ? "no node takes it yet"
                : "it waits for its next attempt; the last one: "
                        + history.whenUnplaced(search.lastRefusal()).message();
    }

    /// Counts the call for the domain of its node, until [#leaveDomain].
    public void enterDomain(SpreadCounts.Ticket ticket) {
        domainTicket = ticket;
    }

    /// Stops counting the call for the domain of its node, if it was counted.
    public void leaveDomain() {
        SpreadCounts.@Nullable Ticket held = domainTicket;
        if (held != null) {
            held.giveBack();
        }
    }

    /// Records that a balancer knows the call, and so must be told whenever it stops waiting.
    public void enterBalancing() {
        isBalanced = true;
    }

    public boolean isBalanced() {
        return isBalanced;
    }

    // ---- the end of an attempt

    /// Records how an attempt ended that may have run, before another one follows.
    public void ran(Failure ended) {
        history.ran(ended);
        search.restartWait();
    }

    /// Begins the next attempt of a call that its node has given back while it ran.
    public void moved(Failure ended) {
        ran(ended);
        search.handedBack(ended);
        history.moved();
    }

    /// Records that this detached call is sent again to a node that may have run it.
    public void resentTo(NodeId callee) {
        ran(new Failure.Lost(callee));
        history.resent();
    }

    /// Records that the callee of this detached call runs it without this node, and logs its failure.
    public void handOver() {
        isHandedOver = true;
    }

    public boolean isHandedOver() {
        return isHandedOver;
    }

    // ---- what outlasts an attempt

    /// Keeps a copy of the arguments as they were at `spawn`, which no function has got. The program may change its
    /// own ones.
    public void saveArguments(Object copy) {
        savedArguments = copy;
    }

    public @Nullable Object savedArguments() {
        return savedArguments;
    }

    public void progressed(Progress reported) {
        progress = reported;
    }

    public Progress progress() {
        return progress;
    }

    /// Adds those of an attempt.
    public void startedPrograms(Map<String, Long> hashes) {
        Map<String, Long> all = new HashMap<>(programs);
        all.putAll(hashes);
        programs = Map.copyOf(all);
    }

    public Map<String, Long> programs() {
        return programs;
    }

    /// Sets the checkpoint from which the first attempt continues.
    public void resumeFrom(Checkpoint stored) {
        checkpoint = stored;
    }

    public void checkpointed(Checkpoint latest) {
        if (!latest.equals(checkpoint)) {
            history.progressed();
        }
        checkpoint = latest;
    }

    public void dropCheckpoint() {
        checkpoint = null;
    }

    public @Nullable Checkpoint checkpoint() {
        return checkpoint;
    }

    /// Prepares the current attempt to start on this node, from the last checkpoint if there is one. Does nothing
    /// for [#NONE].
    public void restoreHere() {
        if (checkpoint != null) {
            restoredCheckpoint = checkpoint;
        }
    }

    /// The size of the checkpoint from which the next attempt would continue.
    public Optional<Integer> checkpointBytes() {
        return Optional.ofNullable(checkpoint).map(it -> Math.toIntExact(it.size()));
    }

    /// The checkpoint from which the current attempt started, if it runs on this node.
    public @Nullable Checkpoint restoredCheckpoint() {
        return restoredCheckpoint;
    }

    // ---- the end of the call

    /// Frees resources after the call has ended. May be called by any thread, and several times.
    public synchronized void release() {
        savedArguments = null;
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
