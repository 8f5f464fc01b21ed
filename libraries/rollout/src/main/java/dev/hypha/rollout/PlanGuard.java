package dev.hypha.rollout;

import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.rollout.internal.PlanActions;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides what those may do with plans for whom the thread works that has created it.
final class PlanGuard {
    private final Gate gate;
    private final boolean isWorker;
    private final Optional<Identity> user;
    private final List<Identity> callers = callers();

    PlanGuard(DistributedRuntime runtime, PlanRequest.Sender sender) {
        this.gate = NodeBridge.of(runtime).gate();
        this.isWorker = runtime.self().runsCalls();
        this.user = sender.user().map(Identity::new);
    }

    /// Those for whom this thread works; none for the node's own program.
    static List<Identity> callers() {
        return TaskContext.isBound()
                ? TaskContext.current().callerIdentities().stream()
                        .map(Identity::new)
                        .toList()
                : List.of();
    }

    /// Returns who asks, or throws if they may not.
    Owner admit(Action action) {
        List<Identity> chain = chainFor(action);
        if (isWorker || !chain.isEmpty()) {
            gate.admit(chain, action).ifPresent(why -> {
                throw new CoordinationException(CoordinationException.Kind.DENIED, why);
            });
        }
        return gate.ownerOf(chain);
    }

    /// Whether a list shows a plan. One that is left out is no refusal to record, but a warning is logged.
    boolean shows(String plan, Owner owner) {
        Action action = PlanActions.see(plan, owner);
        List<Identity> chain = chainFor(action);
        return gate.allows(chain, action) && gate.admit(chain, action).isEmpty();
    }

    boolean seesAll() {
        return gate.allows(Stream.concat(user.stream(), callers.stream()).toList(), PlanActions.seeAll());
    }

    private List<Identity> chainFor(Action action) {
        return user.map(it -> gate.behind(it, callers, action)).orElse(callers);
    }
}
