package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.caller.RepeatedArguments;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.OutcomeFrame;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Starts an attempt of a spawned call where the [Dispatcher] has placed it: on this node, or over a link.
final class Attempts {
    final RepeatedArguments repeatedArguments = new RepeatedArguments();

    private final NodeBase node;
    private final Executions executions;

    Attempts(NodeBase node, Executions executions) {
        this.node = node;
        this.executions = executions;
    }

    /// Returns null, or why this node cannot start a call of the unit now
    @Nullable
    Failure runHere(SpawnedCall<?> call) {
        @Nullable Failure fenced = node.status().fenceRefusal(call.call().function(), true);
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
        @Nullable
        Failure denied = call instanceof HostedCall<?> hosted
                ? node.guard().refusal(call.callers(), function, hosted.storedRun())
                : node.guard().refusal(call.callers(), function);
        if (denied != null) {
            node.events().callRefused(call.call().function().name(), denied);
            call.fail(denied);
            return false;
        }
        Object arguments;
        try {
            arguments = SpawnArguments.forUnit(unit, function.descriptor(), call);
        } catch (RuntimeException | Error e) {
            call.fail(unencodable(call, e));
            return false;
        }
        if (call.isDone()) {
            return false; // its deadline has passed meanwhile
        }
        call.known().restoreHere();
        LocalExecution execution = new LocalExecution(executions.host(), unit, call, arguments);
        call.observer.placed(node.id(), call.attempt());
        execution.arrived(function, call.trace());
        if (!call.goesTo(execution)) {
            Endings.fail(execution, SpawnedCall.CANCELLED);
        } else if (function.isOperation()) {
            executions.admission().admitOperation(execution);
        } else {
            executions.admission().admitOwn(execution);
        }
        return true;
    }

    /// Sends an attempt to the same process again, over a new connection.
    void sendAgain(SpawnedCall<?> call, CallerLink broken, CallerLink link) {
        if (call.wins(CallerState.Event.RUN, broken)) {
            call.extras().resentTo(link.peerId());
            call.placeAgain();
            sendOver(link, call);
        }
    }

    void sendOver(CallerLink link, SpawnedCall<?> call) {
        @Nullable Failure fenced = node.status().fenceRefusal(call.call().function(), false);
        if (fenced != null) {
            call.failUnplaced(fenced);
            return;
        }
        @Nullable String tooMany = call.callers().tooMany();
        if (tooMany != null) {
            call.fail(new Failure.Denied(node.id(), "HYP-AUTH-006 " + tooMany));
            return;
        }
        try {
            SpawnArguments.prepare(call, link);
        } catch (RuntimeException | Error e) {
            call.fail(unencodable(call, e));
            return;
        }
        if (call.isDone() || !link.outgoing().send(call)) {
            SpawnArguments.release(call); // it may have ended before they were encoded
        }
    }

    static Failure unencodable(SpawnedCall<?> call, Throwable e) {
        return OutcomeFrame.unencodable(
                "the arguments of " + call.call().function().name(), e);
    }
}
