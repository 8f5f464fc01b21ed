package dev.hypha.core;

import dev.hypha.CallOptions;
import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.caller.AttemptHistory;
import dev.hypha.core.internal.caller.NodeSearch;
import dev.hypha.core.internal.caller.OpenCalls;
import dev.hypha.core.internal.caller.RetryDecision;
import dev.hypha.core.internal.caller.WaitReason;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.RuntimeClosed;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Places the attempts of the calls that a node spawns: chooses where each goes, hands it to the [Attempts], and
/// keeps the calls that wait for a node or for their next attempt.
final class Dispatcher {

    private final NodeBase node;
    private final Routing routing;
    private final Executions executions;
    private final PendingCalls pending = new PendingCalls();
    private final OpenCalls open = new OpenCalls();
    private final FailureRecorder failures;
    private final NodeWaits nodeWaits;
    private final Attempts attempts;

    Dispatcher(NodeBase node, Routing routing, Executions executions, FailureRecorder failures) {
        this.node = node;
        this.failures = failures;
        this.routing = routing;
        this.executions = executions;
        this.nodeWaits = new NodeWaits(node, routing.destinations());
        this.attempts = new Attempts(node, executions);
    }

    NodeBase node() {
        return node;
    }

    Routing routing() {
        return routing;
    }

    /// Where the attempts run that stay on this node.
    Executions executions() {
        return executions;
    }

    Attempts attempts() {
        return attempts;
    }

    CallsWithFiles files() {
        return routing.files();
    }

    FailureRecorder failures() {
        return failures;
    }

    OpenCalls open() {
        return open;
    }

    PendingCalls pending() {
        return pending;
    }

    /// Whether the node has no work, apart from one call: no other call runs or waits here, and each other call
    /// that the node has spawned has its outcome.
    boolean isQuiet(@Nullable Execution but) {
        int own = but instanceof LocalExecution here
                        && here.host.node().equals(node)
                        && !here.spawned().isDone()
                ? 1
                : 0;
        // In this order, because a call that runs here may detach another and end.
        return executions.isIdle(but) && open.count() <= own;
    }

    /// Throws if the calling thread may spawn no call any more. Running calls still may while the node drains.
    void checkSpawn() {
        if (node.status().isClosed() || (node.status().isRetired() && Execution.currentOrNull() == null)) {
            throw RuntimeClosed.refusalOf(node.id());
        }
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
            checkSpawn();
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
        if (node.sendsNoCalls()
                && !FunctionNames.isInternal(call.call().function().name())) {
            return;
        }
        node.awaitPeers(call.call()); // before its deadline begins
        CallOptions options = call.call().options();
        try {
            options.resumedFrom().ifPresent(state -> SpawnCheckpoints.resume(call, state));
        } catch (RuntimeException e) {
            call.fail(OutcomeFrame.unencodable(
                    "the state that " + call.call().function().name() + " is to go on from", e));
            return;
        }
        if (CallsWithFiles.has(call) && !files().begin(call)) {
            return;
        }
        @Nullable Execution parent = call.parentExecution();
        if (parent != null && !parent.family().children().add(call)) {
            call.fail(new Failure.NotStarted("the call that spawned it has ended"));
            return;
        }
        if (parent != null) {
            noteChild(parent, call);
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

    private static void noteChild(Execution parent, SpawnedCall<?> child) {
        BoundFunctions.@Nullable Entry function =
                parent.unit.functions().get(child.call().function().id());
        parent.profile().spawnsChild(function == null ? null : function.profile());
    }

    /// Places the current attempt of a call. Runs on the spawning thread the first time, and on virtual threads
    /// later.
    void dispatch(SpawnedCall<?> call) {
        if (call.isDone()) {
            return; // it is no longer pending
        }

        @Nullable WaitReason rate = call.known().rateAhead();
        if (rate != null) {
            placeAfter(call, rate);
            return;
        }
        NodeSearch search = call.known().search();
        if (search.expectsCapacity()
                && call.hasKey()
                && !call.call().placement().rejecting()) {
            allRefused(call); // another node would not know its key
            return;
        }
        long view = search.expectsSuccessor() || call.call().options().retry().attempts() > 1
                ? routing.destinations().viewNumber()
                : 0;
        switch (routing.destinations().choose(call)) {
            case Choice.Here _ -> runHere(call);
            case Choice.There(var link) -> attempts.sendOver(link, call);
            case Choice.Apart _ -> placeAfter(call, new WaitReason.OtherSuspects());
            case Choice.NoNode none ->
                nodeWaits
                        .reasonToWait(call, none, view)
                        .ifPresentOrElse(reason -> placeAfter(call, reason), () -> stopSearching(call, none));
        }
    }

    private void runHere(SpawnedCall<?> call) {
        @Nullable Failure refusal = attempts.runHere(call);
        if (refusal != null) {
            NodeSearch search = call.extras().search();
            search.refusedBy(node.id(), refusal);
            if (refusal instanceof Failure.Rejected) {
                search.capacityPromised();
            }
            placeAfter(call, WaitReason.READY);
        }
    }

    /// Fails or retries a call that has no node, and may not wait for one.
    private void stopSearching(SpawnedCall<?> call, Choice.NoNode none) {
        NodeSearch search = call.known().search();
        switch (none) {
            case Choice.Later _ -> call.failUnplaced(routing.destinations().unplaced(call.call()));
            case Choice.NoNode _
            when call.known().history().lastRun() instanceof Failure.Moved -> call.failUnplaced(search.lastRefusal());
            case Choice.Unable(var why) -> call.failUnplaced(why);
            case Choice.Nowhere(var why) when !search.expectsSuccessor() -> call.failUnplaced(why);
            case Choice.Nowhere _, Choice.AllRefused _ -> allRefused(call);
        }
    }

    /// Goes on with a call after all nodes that may run it have refused it.
    private void allRefused(SpawnedCall<?> call) {
        NodeSearch search = call.extras().search();
        Optional<WaitReason> capacity = NodeWaits.forCapacity(call);
        search.startOver();
        if (capacity.isPresent()) {
            placeAfter(call, capacity.get());
        } else if (RetryDecision.ofAllRefused(search.lastRefusal(), FailedAttempt.progressOf(call))
                == RetryDecision.AGAIN) {
            retry(call, search.lastRefusal());
        } else {
            call.failUnplaced(search.lastRefusal());
        }
    }

    /// Begins the next attempt of a call, and places it after the pause of the call's [RetryPolicy].
    void retry(SpawnedCall<?> call, Failure why) {
        RetryPolicy policy = call.call().options().retry();
        AttemptHistory history = call.extras().history();
        history.retried();
        call.extras().search().nextRound(); // a node that has refused the last attempt may be back
        call.observer.retried(why);
        placeAfter(
                call,
                new WaitReason.Retry(
                        policy.pauseBefore(history.countedAttempts()).toNanos()));
    }

    // ---- waiting

    /// Keeps a call pending while it has a reason to wait, and then places it. Every wait begins here.
    void placeAfter(SpawnedCall<?> call, WaitReason reason) {
        if (!enterPending(call, reason)) {
            return;
        }
        switch (reason) {
            case WaitReason.Ready _ -> wake(call);
            case WaitReason.Rate rated -> RatedAttempt.await(call, rated.rate());
            case WaitReason.OtherSuspects _ -> routing.suspects().await(call);
            case WaitReason.Retry(long nanos) -> wakeAfter(call, nanos);
            case WaitReason.Successor(long nanos) -> wakeAfter(call, nanos);
            case WaitReason.Capacity(long nanos) -> wakeAfter(call, nanos);
            case WaitReason.ExpectedNode(long view, long nanos) -> wakeAtChange(call, view, nanos);
            case WaitReason.NewWorker worker -> wakeAtChange(call, worker.view(), worker.timeoutNanos());
        }
    }

    private void wakeAtChange(SpawnedCall<?> call, long view, long timeoutNanos) {
        routing.destinations().awaitChange(call, view, timeoutNanos);
    }

    private void wakeAfter(SpawnedCall<?> call, long pauseNanos) {
        if (pauseNanos == 0) {
            wake(call);
        } else {
            var unusedTimer = node.timers().afterNanos(pauseNanos, () -> wake(call));
        }
    }

    /// Ends the wait of a pending call, and places it on a separate thread.
    void wake(SpawnedCall<?> call) {
        if (!call.isDone()) {
            call.known().waits().wake();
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
    private boolean enterPending(SpawnedCall<?> call, WaitReason reason) {
        try {
            SpawnArguments.save(call);
        } catch (RuntimeException | Error e) {
            call.fail(Attempts.unencodable(call, e));
            return false;
        }
        return pending.add(call, reason);
    }
}
