package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.MissingChild;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.caller.NodeSearch;
import dev.hypha.core.internal.caller.RetryDecision;
import dev.hypha.core.internal.caller.SpawnExtras;
import dev.hypha.core.internal.caller.WaitReason;
import dev.hypha.core.internal.code.Abilities;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.transport.Features;
import java.util.Optional;

/// An attempt of a spawned call that has ended without a result, and what follows it: the same attempt on another
/// node, the next attempt, or the end of the call. [RetryDecision] contains the rules.
///
/// @param call the call, of which no attempt is under way
/// @param failure how the attempt ended
/// @param source the [CallerLink] or [LocalExecution] that was the target of the attempt
/// @param state the [CallerState] in which the attempt was
record FailedAttempt(SpawnedCall<?> call, Failure failure, Object source, long state) {
    /// Ends an attempt that is taken back before it has left this node. It is recognized by its identity.
    static final Failure TAKEN_BACK = new Failure.NotStarted("it waited, and another node has room");

    /// Takes a call out of this node's queue, so that it can run on another node.
    ///
    /// @return whether the call waited
    static boolean takeBack(LocalExecution waiting) {
        return waiting.spawned().dispatcher.executions().admission().giveBack(waiting, TAKEN_BACK);
    }

    /// What the rules need to know of a call.
    static RetryDecision.Attempt progressOf(SpawnedCall<?> call) {
        SpawnExtras more = call.known();
        return new RetryDecision.Attempt(
                call.call().retries(),
                !call.isCancelRequested() && call.isIdempotent(),
                more.history().countedAttempts(),
                more.history().lostNodes().size());
    }

    /// Does what follows.
    void follow() {
        if (call.call().retries().hasConditions() && !Thread.currentThread().isVirtual()) {
            Thread.startVirtualThread(this::followOrEnd); // event loops do not run the program's code
        } else {
            followOrEnd();
        }
    }

    private void followOrEnd() {
        try {
            decide();
        } catch (RuntimeException | Error e) {
            call.broke(e);
        }
    }

    private void decide() {
        if (call.isCancelRequested() && !mayHaveRun()) {
            call.fail(SpawnedCall.CANCELLED);
            return;
        }
        if (call.known().history().isResent() && !mayHaveRun()) {
            call.failUnplaced(failure);
            return;
        }
        call.known().leaveDomain();
        keepArguments();
        if (isTakenBack()) {
            goElsewhere(TAKEN_BACK);
            return;
        }
        if (failure instanceof Failure.Lost(var lost)) {
            call.extras().history().lostWith(lost);
        }
        blameNode();
        if (source instanceof CallerLink && CallerState.isQueued(state)) {
            call.extras().search().restartWait();
        }
        call.extras().search().cameBack(needsSuccessor());
        RetryDecision decision = decision();
        Optional<String> limit = decision == RetryDecision.GOES_ON ? limitOfEachWorker() : Optional.empty();
        if (limit.isPresent()) {
            Failure evicted = new Failure.Evicted(where(), limit.get());
            new FailedAttempt(call, evicted, source, state).follow(RetryDecision.of(evicted, progressOf(call)));
        } else {
            follow(decision);
        }
    }

    private void follow(RetryDecision decision) {
        switch (decision) {
            case ANOTHER_NODE -> refused();
            case NODE_THAT_HAS_IT -> {
                if (source instanceof CallerLink link
                        && link.callee().learns(call.call().function().id(), failure)) { // and is no candidate any more
                    goElsewhere(new Failure.NotStarted(failure.code() + " " + failure.message()));
                } else {
                    call.fail(failure);
                }
            }
            case GOES_ON -> goOnElsewhere();
            case AGAIN -> {
                call.extras().ran(failure);
                call.placeAgain();
                call.dispatcher.retry(call, failure);
            }
            case POISONED ->
                call.fail(new Failure.Poisoned(call.known().history().lostNodes()));
            case OUTCOME ->
                call.fail(
                        switch (failure) {
                            // the callee knows only the time that was left when the
                            // call arrived
                            case Failure.TimedOut there
                            when !there.exceededTimeLimit() -> new Failure.TimedOut(there.phase(), call.timeout());
                            case Failure.Moved _ when call.isCancelRequested() -> new Failure.Cancelled(true, false);
                            default -> failure;
                        });
        }
    }

    private RetryDecision decision() {
        if (MissingChild.isMarked(failure, call.id())) {
            return RetryDecision.ANOTHER_NODE;
        }
        RetryDecision.Attempt attempt = progressOf(call);
        if (attempt.repeatable()
                && call.dispatcher.routing().health().isFaultOfNode(call, where(), failure, destinations())
                && attempt.rules().whyNotAgain(failure).isEmpty()
                && call.extras().history().excuseFaultOfNode()) {
            return RetryDecision.GOES_ON;
        }
        return isCutOff()
                ? RetryDecision.ofCutOff(failure, where(), attempt, movesAfterCutOff())
                : RetryDecision.of(failure, attempt);
    }

    /// Says why a call would be taken from each of its workers, such as for the time limit of their jobs.
    private Optional<String> limitOfEachWorker() {
        return Launcher.current()
                .filter(run -> !(failure instanceof Failure.Threw)
                        && run.hasOpened(call.node().id()))
                .filter(_ -> !FunctionNames.isInternal(call.call().function().name()))
                .flatMap(run -> call.extras().history().cutOff(where(), call.nanosSinceStart(), run));
    }

    private Destinations destinations() {
        return call.dispatcher.routing().destinations();
    }

    private boolean mayHaveRun() {
        return MissingChild.mayHaveRun(failure, call.id());
    }

    private void refused() {
        NodeSearch search = call.extras().search();
        Failure why = isCutOff() ? OutcomeFrame.draining(where()) : failure;
        if (source instanceof CallerLink link && link.isRetired()) {
            search.handedBack(why); // the node is not to blame
        } else {
            search.refusedBy(where(), why);
        }
        if (source instanceof LocalExecution && failure instanceof Failure.Rejected && call.hasKey()) {
            search.capacityPromised();
        }
        if (MissingChild.isTemporary(failure, call.id())) {
            search.childPromised();
        }
        goElsewhere(why);
    }

    /// Whether the call has come back because its node drains or was lost, and may go to another one.
    private boolean needsSuccessor() {
        return source instanceof CallerLink link
                && (!link.isUsable() || link.interruption().isAbsent())
                && (isCutOff() || failure instanceof Failure.NotStarted)
                && call.call().placement().rules().node().isEmpty();
    }

    /// Notes where the attempt has failed, so that the next one, and other calls, prefer other nodes.
    private void blameNode() {
        boolean isBroken = (failure instanceof Failure.Threw && !MissingInput.isCauseOf(failure))
                || (failure instanceof Failure.Incompatible
                        && Abilities.Lack.of(failure) == null
                        && !failure.code().equals(UnitOffers.MISSING)
                        && !failure.code().equals(NodeUnits.NO_FUNCTION));
        if (isBroken) {
            call.dispatcher.routing().health().failed(call, where(), failure, destinations());
        }
        // The node of a key must learn of a success, and may have one after a lost connection. So such a call leaves it
        // only when it has thrown there twice. All callers then take the same way, and still share each run.
        if (call.hasKey() ? isBroken && call.attempt() > 1 : failure.mayHaveRun()) {
            call.extras().history().failedAt(where());
        }
    }

    /// Whether a draining node has cancelled the attempt because its time was over.
    private boolean isCutOff() {
        return failure instanceof Failure.Cancelled
                && !call.isCancelRequested()
                && source instanceof CallerLink link
                && link.hasCutOff();
    }

    /// A callee that does not announce the end of its drain may have cancelled the call for an operator.
    private boolean movesAfterCutOff() {
        return source instanceof CallerLink link
                && link.knows(Features.CUT_OFF)
                && call.call().placement().rules().node().isEmpty();
    }

    private NodeId where() {
        return source instanceof CallerLink link ? link.peerId() : call.node().id();
    }

    /// Whether the attempt has ended because this node took it back.
    @SuppressWarnings("ReferenceEquality") // see TAKEN_BACK
    private boolean isTakenBack() {
        return (source instanceof CallerLink link && CallerState.phase(state) != CallerState.Phase.UNWRITTEN)
                ? CallerState.phase(state) == CallerState.Phase.TAKEN_BACK
                        && (failure instanceof Failure.NotStarted
                                || (!link.callee().reportsRoom()
                                        && failure instanceof Failure.Cancelled
                                        && !failure.mayHaveRun()))
                : failure == TAKEN_BACK;
    }

    /// Keeps the arguments that were copied for this node, because the program may have changed its own
    /// ones since.
    private void keepArguments() {
        if (source instanceof LocalExecution here
                && !mayHaveRun()
                && here.hasCallersClasses()
                && !call.call().function().traits().argumentsImmutable()) {
            call.extras().saveArguments(here.arguments());
        }
    }

    /// Sends the same attempt to another node.
    private void goElsewhere(Failure why) {
        call.observer.refused(why);
        call.placeAgain();
        call.dispatcher.placeAfter(call, WaitReason.READY);
    }

    /// Starts the next attempt from the checkpoint of the draining node. It does not count towards the caller's
    /// maximum number of attempts.
    private void goOnElsewhere() {
        call.extras().moved(failure);
        call.observer.migrated(failure);
        call.placeAgain();
        call.dispatcher.placeAfter(call, WaitReason.READY);
    }
}
