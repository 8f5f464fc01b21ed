package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Verdicts;
import dev.hypha.core.internal.inspection.NodeEvents;
import dev.hypha.security.Access;
import dev.hypha.security.Authorizer;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.spi.RuntimeEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Asks the [Authorizer] whether callers may use functions, and caches its decisions as long as they are valid.
final class Guard {
    private final NodeId node;
    private final NodeFacts facts;
    private final int functions;
    private final NodeEvents events;
    private final Authorizer authorizer;
    private final Gate gate;

    /// @param functions the number of functions that the node has
    Guard(
            NodeId node,
            NodeFacts facts,
            int functions,
            NodeEvents events,
            Authorizer authorizer,
            Supplier<Identity> identity) {
        this.node = node;
        this.facts = facts;
        this.functions = functions;
        this.events = events;
        this.authorizer = authorizer;
        this.gate = new Gate(
                authorizer,
                () -> new Access.Target(node, facts.labels()),
                identity,
                (function, rule) -> events.report(self -> new RuntimeEvent.AccessDenied(self, function, rule)));
    }

    /// Decides the requests that concern more than a function's name.
    Gate gate() {
        return gate;
    }

    /// Returns why callers may not call a function here, or null if all of them may. This node's own program
    /// always may.
    @Nullable
    Failure refusal(Callers callers, BoundFunctions.Entry function) {
        if (callers.isNone()) {
            return null;
        }
        long revision = authorizer.revision();
        Map<String, String> labels = facts.labels();
        if (revision == Authorizer.ALWAYS_ASK) {
            return reported(decide(callers, function, labels), function);
        }
        @Nullable Verdicts verdicts = callers.verdicts();
        if (verdicts == null || !verdicts.areOf(revision, labels)) {
            verdicts = new Verdicts(revision, labels, functions);
            callers.verdicts(verdicts);
        }
        if (function.isOfUnit()) {
            return reported(
                    verdicts.of(function.descriptor().name(), () -> decide(callers, function, labels)), function);
        }
        Verdicts.@Nullable Verdict verdict = verdicts.of(function.number());
        if (verdict == null) {
            verdict = decide(callers, function, labels);
            verdicts.put(function.number(), verdict);
        }
        return reported(verdict, function);
    }

    /// The same for a stored call, which a policy may allow only as a step.
    @Nullable
    Failure refusal(Callers callers, BoundFunctions.Entry function, StoredRun run) {
        Optional<String> workflow = callers.isNone() ? Optional.empty() : run.workflow();
        if (workflow.isEmpty() || function.permission() != Permission.CALL) {
            return refusal(callers, function);
        }
        String name = function.descriptor().name();
        Action start =
                Action.read("start", "a step of " + workflow.get()).needs(Need.toCallAsStep(name, workflow.get()));
        return gate.admit(binding(callers, name).identities(), start)
                .map(message -> new Failure.Denied(node, message))
                .orElse(null);
    }

    /// On whose behalf a stored call runs here.
    Callers callersOf(StoredRun run, String function) {
        return run.submitter()
                .map(List::of)
                .filter(worker -> !worker.equals(gate.ownerOf(List.of()).chain()))
                .map(worker -> forOwner(worker, Callers.NONE, function))
                .orElseGet(() -> Callers.NONE.behind(run.callers(), List.of()));
    }

    /// The callers of a call that is made for the owner of some work, as far as [Gate#bindingOf] says.
    Callers forOwner(List<Identity> owner, Callers callers, String function) {
        Map<Gate.Binding, List<Identity>> bound =
                owner.stream().collect(Collectors.groupingBy(each -> gate.bindingOf(each, function)));
        return callers.behind(
                bound.getOrDefault(Gate.Binding.FULL, List.of()), bound.getOrDefault(Gate.Binding.DENIALS, List.of()));
    }

    /// Those who need the right to call a function, by this node's policy.
    Callers binding(Callers callers, String function) {
        return callers.lenient().isEmpty() ? callers : callers.binding(each -> gate.binds(each, function));
    }

    /// Reports a refusal to the listeners.
    private @Nullable Failure reported(Verdicts.Verdict verdict, BoundFunctions.Entry function) {
        @Nullable Failure refusal = verdict.refusal();
        if (refusal != null) {
            events.report(self ->
                    new RuntimeEvent.AccessDenied(self, function.descriptor().name(), verdict.rule()));
        }
        return refusal;
    }

    /// Returns why callers may not do something with the tasks of a function here, or null if all of them may.
    @Nullable
    Failure refusal(Permission permission, Callers callers, String function) {
        Access.Target here = new Access.Target(node, facts.labels());
        for (Identity each : callers.identities()) {
            Access access = new Access(permission, each, function, here);
            Decision decision = authorizer.decide(access);
            if (!decision.allowed()) {
                events.report(self -> new RuntimeEvent.AccessDenied(self, function, decision.rule()));
                return denied(access, decision);
            }
        }
        return null;
    }

    /// Whether a caller may do something with a function here. A denial is not reported.
    boolean allows(Permission permission, Identity caller, String function) {
        return gate.allows(List.of(caller), Action.read("use", function).needs(Need.of(permission, function)));
    }

    private boolean admitsAsReader(Identity caller, BoundFunctions.Entry function) {
        return function.admitsReaders()
                && allows(Permission.READ_STATE, caller, function.descriptor().name());
    }

    private Failure denied(Access access, Decision decision) {
        return new Failure.Denied(node, access.caller() + " may not " + access.wish() + ", " + decision.because());
    }

    private Verdicts.Verdict decide(Callers callers, BoundFunctions.Entry function, Map<String, String> labels) {
        Access.Target here = new Access.Target(node, labels);
        // when a task is to be cancelled, its function is not known yet; it is checked when the task is found
        String concerned = function.permission() == Permission.CANCEL
                ? Access.SOME_FUNCTION
                : function.descriptor().name();
        for (Identity each : binding(callers, function.descriptor().name()).identities()) {
            Access access = new Access(function.permission(), each, concerned, here);
            Decision decision = authorizer.decide(access);
            if (!decision.allowed() && !(decision.rule().isEmpty() && admitsAsReader(each, function))) {
                return new Verdicts.Verdict(denied(access, decision), decision.rule());
            }
        }
        return Verdicts.Verdict.ALLOWED;
    }
}
