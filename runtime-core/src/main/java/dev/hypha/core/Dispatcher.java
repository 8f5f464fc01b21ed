package dev.hypha.core;

import dev.hypha.CallOptions;
import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.caller.OpenCalls;
import dev.hypha.core.internal.caller.RetryDecision;
import dev.hypha.core.internal.caller.SpawnExtras;
import dev.hypha.core.internal.caller.StartRate;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.support.TimeLimit;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Places the attempts of the calls that a node spawns: chooses where each goes, hands it to the [Attempts], and
/// keeps the calls that wait for a node or for their next attempt.
final class Dispatcher {
    /// The pause before a moved call looks for a node again.
    private static final long MOVE_PAUSE_NANOS = 50_000_000;

    private static final long MEMORY_PAUSE_NANOS = 50_000_000;
    private static final int MEMORY_DOUBLINGS_MAX = 5;
    /// About one minute.
    private static final int CHILD_MEMORY_WAITS_MAX = 55;

    private final NodeParts node;
    private final PendingCalls pending = new PendingCalls();
    private final OpenCalls open = new OpenCalls();
    private final WorkerWaits workerWaits;
    private final Attempts attempts;
    private final UnsentCalls unsent;

    Dispatcher(NodeParts node) {
        this.node = node;
        this.workerWaits = new WorkerWaits(node);
        this.attempts = new Attempts(node);
        this.unsent = new UnsentCalls(node);
    }

    Attempts attempts() {
        return attempts;
    }

    UnsentCalls unsent() {
        return unsent;
    }

    OpenCalls open() {
        return open;
    }

    PendingCalls pending() {
        return pending;
    }

    /// Starts the first attempt of a call.
    ///
    /// @param scope the time limit of the scope that contains the call, if any
    void start(SpawnedCall<?> call, TimeLimit scope) {
        open.begin();
        startCounted(call, scope);
    }

    /// Starts a call of the program, unless a drain has begun that may have looked at the open calls already.
    void spawn(SpawnedCall<?> call, TimeLimit scope) {
        open.begin();
        try {
            node.departure().checkSpawn();
        } catch (IllegalStateException e) {
            call.nodeClosed();
            throw e;
        }
        startCounted(call, scope);
    }

    private void startCounted(SpawnedCall<?> call, TimeLimit scope) {
        try {
            begin(call, scope);
        } catch (RuntimeException | Error e) {
            call.broke(e); // else a drain would wait for it
            throw e;
        }
    }

    private void begin(SpawnedCall<?> call, TimeLimit scope) {
        CallOptions options = call.call().options();
        try {
            options.resumedFrom().ifPresent(state -> SpawnCheckpoints.resume(call, state));
        } catch (RuntimeException e) {
            call.fail(OutcomeFrame.unencodable(
                    "the state that " + call.call().function().name() + " is to go on from", e));
            return;
        }
        @Nullable Execution parent = call.parentExecution();
        if (parent != null && !parent.family().children().add(call)) {
            call.fail(new Failure.NotStarted("the call that spawned it has ended"));
            return;
        }
        TimeLimit limit = TimeLimit.of(options.timeout())
                .orSooner(TimeLimit.until(parent == null ? 0 : parent.deadlineNanos()))
                .orSooner(scope);
        if (!limit.isNone()) { // after the parent has it: else it could end first, and would stay there
            call.extras().startDeadline(limit, nanos -> node.timers().afterNanos(nanos, call::expire));
        }
        if (parent != null && parent.isRequested()) {
            call.cancel();
        } else if (limit.isOver()) {
            call.expire();
        } else {
            call.dispatch();
        }
    }

    /// Places the current attempt of a call. Runs on the spawning thread the first time, and on virtual threads
    /// later.
    void dispatch(SpawnedCall<?> call) {
        if (call.isDone()) {
            return; // it is no longer pending
        }

        @Nullable StartRate rate = call.known().rate;
        if (rate != null && call.known().ratedAttempt != call.attempt()) {
            if (enterPending(call)) {
                RatedAttempt.await(call, rate);
            }
            return;
        }

        if (call.known().fitsLater && call.hasKey() && !call.call().placement().rejecting()) {
            allRefused(call); // another node would not know its key
            return;
        }

        long seen = call.known().needsSuccessor || call.call().options().retry().attempts() > 1
                ? node.peers().destinations().viewNumber()
                : 0;
        switch (node.peers().destinations().choose(call)) {
            case Choice.Here _ -> {
                @Nullable Failure refusal = attempts.runHere(call);
                if (refusal != null) {
                    SpawnExtras more = call.extras();
                    more.refusedBy(node.id());
                    more.lastRefusal = refusal;
                    more.fitsLater |= refusal instanceof Failure.Rejected;
                    dispatchAfter(call, 0);
                }
            }
            case Choice.There(var link) -> attempts.sendOver(link, call);
            case Choice.Apart _ -> {
                if (enterPending(call)) {
                    node.suspects().await(call);
                }
            }
            case Choice.Later(long view) -> waitForNodes(call, view);
            case Choice.Unable(var why) when waitsForWorker(call, why, seen) -> {}
            case Choice.Nowhere(var why) when why != null && waitsForWorker(call, why, seen) -> {}
            case Choice.Unable _, Choice.Nowhere _
            when call.known().lastRun instanceof Failure.Moved -> waitToMove(call);
            case Choice.Unable _, Choice.Nowhere _
            when call.known().needsSuccessor && waitsForSuccessor(call, seen) -> {}
            case Choice.Unable(var why) -> call.failUnplaced(why);
            case Choice.Nowhere(var why) -> {
                if (why == null || call.known().needsSuccessor) {
                    allRefused(call);
                } else {
                    call.failUnplaced(why);
                }
            }
        }
    }

    // ---- waiting

    /// Lets a call wait, because no node that may run it is connected, but one may connect soon.
    private void waitForNodes(SpawnedCall<?> call, long view) {
        if (hasWaitedLongEnough(call)) {
            Failure why = node.peers().destinations().unplaced(call.call());
            if (!waitsForWorker(call, why, view)) {
                call.failUnplaced(why);
            }
            return;
        }
        waitForChange(call, view);
    }

    /// Lets a call wait that no node may run.
    ///
    /// @return false if its retry policy has no time for that
    private boolean waitsForWorker(SpawnedCall<?> call, Failure why, long view) {
        long nanos = workerWaits.nanosLeft(call, why);
        if (nanos > 0 && enterPending(call)) {
            workerWaits.await(call, why, view, nanos);
        }
        return nanos > 0;
    }

    private boolean hasWaitedLongEnough(SpawnedCall<?> call) {
        return call.extras()
                .hasWaitedLongEnough(
                        node.options().placementTimeout(),
                        node.peers().destinations().drainAhead(call.call()));
    }

    private void waitForChange(SpawnedCall<?> call, long view) {
        SpawnExtras more = call.extras();
        if (enterPending(call)) {
            node.peers()
                    .destinations()
                    .whenChangedSince(view, () -> dispatchElsewhere(call), more.placingUntilNanos - System.nanoTime());
        }
    }

    /// Lets a call of a draining or lost node wait for another node, or for the return of that one.
    ///
    /// @return false if it has waited long enough
    private boolean waitsForSuccessor(SpawnedCall<?> call, long view) {
        SpawnExtras more = call.extras();
        if (hasWaitedLongEnough(call)) {
            return false;
        }
        if (more.tried.isEmpty()) {
            waitForChange(call, view);
        } else {
            tryAllAgain(call); // the node may be back already, and then no change follows
        }
        return true;
    }

    /// Lets a call wait that a draining node has given back while it ran, because no other node accepts it yet.
    private void waitToMove(SpawnedCall<?> call) {
        SpawnExtras more = call.extras();
        if (hasWaitedLongEnough(call)) {
            call.failUnplaced(more.lastRefusal);
            return;
        }
        tryAllAgain(call);
    }

    private void tryAllAgain(SpawnedCall<?> call) {
        call.extras().tried = Set.of();
        dispatchAfter(call, MOVE_PAUSE_NANOS);
    }

    /// Retries or fails a call after all nodes that may run it have refused it.
    private void allRefused(SpawnedCall<?> call) {
        SpawnExtras more = call.extras();
        more.tried = Set.of();
        more.needsSuccessor = false;
        if (fitsLater(call)) {
            long pause = MEMORY_PAUSE_NANOS << Math.min(more.laterWaits++, MEMORY_DOUBLINGS_MAX);
            dispatchAfter(call, ThreadLocalRandom.current().nextLong(pause / 2, pause));
        } else if (RetryDecision.ofAllRefused(more.lastRefusal, FailedAttempt.progressOf(call))
                == RetryDecision.AGAIN) {
            retry(call, more.lastRefusal);
        } else {
            call.failUnplaced(more.lastRefusal);
        }
    }

    /// Whether a call tries again until a node has the memory for its arguments, has loaded its unit, or has room for
    /// its key. A child gives up at last, because its own ancestors may hold that memory.
    private static boolean fitsLater(SpawnedCall<?> call) {
        SpawnExtras more = call.extras();
        boolean waits = more.fitsLater;
        more.fitsLater = false;
        return waits
                && !call.call().placement().rejecting()
                && (call.parentExecution() == null || more.laterWaits < CHILD_MEMORY_WAITS_MAX);
    }

    /// Begins the next attempt of a call, and places it after the pause of the call's [RetryPolicy].
    void retry(SpawnedCall<?> call, Failure why) {
        RetryPolicy policy = call.call().options().retry();
        call.extras().attempt++;
        call.observer.retried(why);
        dispatchAfter(
                call, policy.pauseBefore(call.attempt() - call.extras().moves).toNanos());
    }

    /// Places the next attempt of a call after a pause, on a separate thread.
    void dispatchAfter(SpawnedCall<?> call, long pauseNanos) {
        if (!enterPending(call)) {
            return;
        }
        if (pauseNanos == 0) {
            dispatchElsewhere(call);
        } else {
            var unusedTimer = node.timers().afterNanos(pauseNanos, () -> dispatchElsewhere(call));
        }
    }

    /// Places a pending call, on a separate thread.
    void dispatchElsewhere(SpawnedCall<?> call) {
        if (!call.isDone()) {
            Thread.startVirtualThread(() -> {
                try {
                    dispatch(call);
                } catch (RuntimeException | Error e) {
                    call.broke(e);
                }
            });
        }
    }

    /// Lets a call wait, with the arguments that it has now.
    ///
    /// @return false if the call has ended, for example because the node is closed
    private boolean enterPending(SpawnedCall<?> call) {
        try {
            SpawnArguments.save(call);
        } catch (RuntimeException | Error e) {
            call.fail(Attempts.unencodable(call, e));
            return false;
        }
        return pending.add(call);
    }
}
