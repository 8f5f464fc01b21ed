package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.OutgoingBody;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Places the attempts of the calls that a node spawns: chooses where each goes, runs it here or sends it there, and
/// keeps the calls that wait for a node or for their next attempt.
final class Dispatcher {
    /// The pause before a moved call looks for a node again.
    private static final long MOVE_PAUSE_NANOS = 50_000_000;

    private static final long MEMORY_PAUSE_NANOS = 50_000_000;
    private static final int MEMORY_DOUBLINGS_MAX = 5;
    /// About one minute.
    private static final int CHILD_MEMORY_WAITS_MAX = 55;

    private final NodeParts node;
    private final Set<SpawnedCall<?>> pending = ConcurrentHashMap.newKeySet();
    private final OpenCalls open = new OpenCalls();

    Dispatcher(NodeParts node) {
        this.node = node;
    }

    OpenCalls open() {
        return open;
    }

    /// The calls that are between two attempts, or wait for a node.
    Set<SpawnedCall<?>> pending() {
        return pending;
    }

    /// Places the current attempt of a call. Runs on the spawning thread the first time, and on virtual threads
    /// later.
    void dispatch(SpawnedCall<?> call) {
        if (call.isDone()) {
            return; // it is no longer pending
        }
        if (call.isCancelRequested()) {
            call.failCancelled();
            return;
        }
        if (call.known().fitsLater && call.hasKey() && !call.call().placement().rejecting()) {
            allRefused(call); // another node would not know its key
            return;
        }
        int wait = call.known().timesPending;
        long seen = call.known().needsSuccessor ? node.peers().destinations().viewNumber() : 0;
        switch (node.peers().destinations().choose(call)) {
            case Choice.Here _ -> {
                @Nullable Failure refusal = runHere(call);
                if (refusal == null) {
                    placed(call, wait);
                } else {
                    SpawnExtras more = call.extras();
                    more.refusedBy(node.id());
                    more.lastRefusal = refusal;
                    more.fitsLater |= refusal instanceof Failure.Rejected;
                    dispatchAfter(call, 0);
                }
            }
            case Choice.There(var link) -> {
                sendOver(link, call);
                placed(call, wait);
            }
            case Choice.Apart _ -> {
                if (enterPending(call)) {
                    node.suspects().await(call);
                }
            }
            case Choice.Later(long view) -> waitForNodes(call, view);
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

    // ---- placing

    /// Returns null, or why this node cannot start a call of the unit now
    @Nullable
    Failure runHere(SpawnedCall<?> call) {
        @Nullable Failure fenced = node.fencing().refusal(call.call().function(), true);
        if (fenced != null) {
            call.failUnplaced(fenced);
            return null;
        }
        Optional<String> version = call.call().unit();
        if (version.isEmpty()) {
            boolean unusedAdmitted = runIn(node.classPath(), call);
            return null;
        }
        @Nullable Unit unit = node.units().enter(version.get());
        if (unit == null) {
            return node.units().refusal(version.get());
        } else if (!runIn(unit, call)) {
            unit.leave();
        }
        return null;
    }

    /// @return false if the call has ended without an execution
    private boolean runIn(Unit unit, SpawnedCall<?> call) {
        long id = call.call().function().id();
        BoundFunctions.@Nullable Entry function = unit.functions().get(id);
        @Nullable Failure lack = unit.isClassPath() ? null : NodeUnits.lack(unit, id);
        if (function == null || lack != null) {
            call.fail(lack == null ? node.functions().unknown(id) : lack);
            return false;
        }
        @Nullable Failure denied = node.guard().refusal(call.callers(), function);
        if (denied != null) {
            node.events().callRefused(call.call().function().name(), denied);
            call.fail(denied);
            return false;
        }
        Object arguments;
        try {
            arguments = LocalExecution.argumentsFor(unit, function.descriptor(), call);
        } catch (RuntimeException | Error e) {
            call.fail(unencodable(call, e));
            return false;
        }
        call.known().restoreHere();
        LocalExecution execution = new LocalExecution(node, unit, call, arguments);
        if (!function.needsSlot()) {
            execution.setBits(Lifecycle.UNGATED);
        }
        if (call.isDone()) {
            return false; // its deadline has passed meanwhile
        }
        call.goesTo(execution);
        if (function.isOperation()) {
            node.executions().admitOperation(execution);
        } else {
            node.executions().admit(execution, call.call().options());
        }
        if (call.isCancelRequested()) {
            execution.cancel();
        }
        return true;
    }

    /// Sends an attempt to the same process again, over a new connection.
    void sendAgain(SpawnedCall<?> call, CallerLink broken, CallerLink link) {
        if (!call.isDone() && call.endAttemptAt(broken)) {
            call.extras().hasRun(new Failure.Lost(link.peerId())); // it may have, so no other node may get it
            call.extras().onlyNode = link.peerId();
            sendOver(link, call);
        }
    }

    private void sendOver(CallerLink link, SpawnedCall<?> call) {
        @Nullable Failure fenced = node.fencing().refusal(call.call().function(), false);
        if (fenced != null) {
            call.failUnplaced(fenced);
            return;
        }
        @Nullable String tooMany = call.callers().tooMany();
        if (tooMany != null) {
            call.fail(new Failure.Denied(node.id(), "HYP-AUTH-006 " + tooMany));
            return;
        }
        ValueCodec codec = call.origin().valuesFor(call.agreedWith(link));
        // What an earlier attempt has encoded is sent again, so it must suit this node.
        boolean encodesLate =
                call.encoded == null && InlineValues.writesArguments(call.call().function(), codec);
        if (!encodesLate && !encodeArguments(call, link)) {
            return;
        }
        if (call.isDone()) {
            call.releaseArguments(); // it may have ended before the arguments were written
            return;
        }
        call.goesTo(link);
        link.connection().send(call);
    }

    /// Encodes the arguments immediately, because they may change before the frame is written, or take long.
    ///
    /// @return false if they cannot be encoded, and the call has therefore failed
    private static boolean encodeArguments(SpawnedCall<?> call, CallerLink link) {
        @Nullable EncodedArguments before = call.encoded;
        @Nullable ValueCodec agreed = call.agreedWith(link);
        if (before == null || !before.suit(agreed)) {
            OutgoingBody body = link.connection().newBody();
            try {
                if (before != null) { // this node may have other definitions than the last one
                    call.extras().arguments =
                            before.decode(call.call().function(), call.origin().values());
                    call.releaseArguments();
                }
                call.writeArguments(body, agreed);
            } catch (RuntimeException | Error e) {
                body.close();
                call.fail(unencodable(call, e));
                return false;
            }
            call.encoded = new EncodedArguments(body, agreed);
        }
        return true;
    }

    private static Failure unencodable(SpawnedCall<?> call, Throwable e) {
        return OutcomeFrame.unencodable(
                "the arguments of " + call.call().function().name(), e);
    }

    // ---- waiting

    /// Lets a call wait, because no node that may run it is connected, but one may connect soon.
    private void waitForNodes(SpawnedCall<?> call, long view) {
        SpawnExtras more = call.extras();
        if (more.hasWaitedLongEnough(node.options().placementTimeout())) {
            call.failUnplaced(node.peers().destinations().unplaced(call.call()));
            return;
        }
        waitForChange(call, view);
    }

    private void waitForChange(SpawnedCall<?> call, long view) {
        SpawnExtras more = call.extras();
        call.goesNowhere();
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
        if (more.hasWaitedLongEnough(node.options().placementTimeout())) {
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
        if (more.hasWaitedLongEnough(node.options().placementTimeout())) {
            call.failUnplaced(more.lastRefusal);
            return;
        }
        tryAllAgain(call);
    }

    private void tryAllAgain(SpawnedCall<?> call) {
        call.extras().tried = Set.of();
        call.goesNowhere();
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
        } else if (RetryDecision.ofAllRefused(more.lastRefusal, RetryDecision.Attempt.of(call))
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
        call.goesAgain();
        call.tellRetried(why);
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

    /// Adds a call to the pending ones: between two attempts, no other table contains it.
    ///
    /// @return false if the call has ended, for example because the node is closed
    private boolean enterPending(SpawnedCall<?> call) {
        try {
            call.saveArguments();
        } catch (RuntimeException | Error e) {
            call.fail(unencodable(call, e));
            return false;
        }
        SpawnExtras more = call.extras();
        more.pendingSinceMillis = node.clock().millis();
        synchronized (more) {
            more.timesPending++;
            more.pending = true;
            pending.add(call);
        }
        if (node.departure().isClosed()) {
            call.nodeClosed();
        }
        if (call.isDone()) {
            leavePending(call);
            return false;
        }
        return true;
    }

    /// Removes a placed call from the pending ones, unless it waits again: its attempt may have failed already.
    ///
    /// @param wait its [SpawnExtras#timesPending] before it was placed
    private void placed(SpawnedCall<?> call, int wait) {
        SpawnExtras more = call.known();
        if (more.pending) {
            synchronized (more) {
                if (more.timesPending == wait) {
                    leavePending(call);
                }
            }
        }
    }

    /// Removes a call from the pending ones.
    void leavePending(SpawnedCall<?> call) {
        SpawnExtras more = call.known();
        if (more.pending) {
            synchronized (more) {
                more.pending = false;
                pending.remove(call);
            }
        }
    }

    /// Fails the waiting calls, because the node has closed.
    void nodeClosed() {
        pending.forEach(SpawnedCall::nodeClosed);
    }
}
