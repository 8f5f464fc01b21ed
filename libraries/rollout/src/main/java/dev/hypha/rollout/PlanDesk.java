package dev.hypha.rollout;

import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.rollout.internal.OrderWriter;
import dev.hypha.rollout.internal.PlanActions;
import dev.hypha.rollout.internal.PlanOwners;
import dev.hypha.rollout.internal.PlanReader;
import dev.hypha.rollout.internal.PlanRecord;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.PlanRules;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.PlanWriter;
import dev.hypha.rollout.internal.TaskInput;
import dev.hypha.rollout.internal.Texts;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Optional;

/// Decides a request about a plan on this node, and carries it out.
///
/// This is a worker, which has proof of the callers. A client gets here only if no worker takes the request. Then
/// coordination decides about the client's writes, and names it as the owner.
final class PlanDesk {
    private final NodeBridge node;
    private final PlanRequest request;
    private final PlanStore planStore;
    private final PlanOwners owners;
    private final boolean isWorker;

    /// A plan that is stored.
    record Submitted(String id, List<String> warnings) {}

    PlanDesk(DistributedRuntime runtime, PlanRequest request) {
        Coordination coordination = Coordination.of(runtime);
        this.node = NodeBridge.of(runtime);
        this.request = request;
        this.planStore = new PlanStore(
                request.sender().timeout().map(coordination::within).orElse(coordination));
        this.owners = new PlanOwners(planStore);
        this.isWorker = runtime.self().runsCalls();
    }

    /// Those for whom this thread works; none for the node's own program.
    static List<Identity> callers() {
        return TaskContext.isBound()
                ? TaskContext.current().callerIdentities().stream()
                        .map(Identity::new)
                        .toList()
                : List.of();
    }

    /// Returns the result as JSON.
    ///
    /// @param isSent whether a peer has sent the request
    String carryOut(boolean isSent) throws InterruptedException {
        String plan = request.plan();
        return Texts.json(
                switch (request.kind()) {
                    case DRY_RUN -> check(isSent, true);
                    case SUBMIT -> submit(check(isSent, false));
                    case ORDER -> {
                        TaskInput.Order order = request.order().orElseThrow();
                        var _ = admit(PlanActions.order(order, plan, ownerOf(plan)));
                        yield new OrderWriter(planStore, plan).give(order, request.tenants());
                    }
                    case FORGET -> {
                        var _ = admit(PlanActions.control("forget", plan, ownerOf(plan)));
                        new OrderWriter(planStore, plan).forget();
                        yield plan;
                    }
                    case TAKE_OVER -> {
                        owners.set(plan, admit(PlanActions.takeOver(plan, ownerOf(plan))));
                        yield plan;
                    }
                });
    }

    /// A name would find a plan, but not its owner.
    private Owner ownerOf(String id) throws InterruptedException {
        if (!planStore.has(id)) {
            throw RolloutException.Kind.UNKNOWN.because("there is no plan '" + id + "'; 'hypha plan ls' shows the ids");
        }
        return owners.of(id);
    }

    private PlanReader.Checked check(boolean isSent, boolean preview) throws InterruptedException {
        Owner submitter = admit(PlanActions.check(isSent));
        return new Submission(node.runtime(), planStore)
                .check(new Plan(request.plan()), request.suffix(), preview, submitter);
    }

    private Submitted submit(PlanReader.Checked checked) throws InterruptedException {
        PlanRecord plan = checked.plan().orElseThrow();
        if (planStore.has(plan.id())) {
            var _ = admit(PlanActions.control("submit again", plan.id(), owners.of(plan.id())));
        } else {
            Owner owner = admit(PlanActions.submit(plan.id()));
            new PlanWriter(planStore)
                    .add(plan, checked.tasks(), Optional.of(owner).filter(_ -> isWorker));
        }
        return new Submitted(plan.id(), PlanRules.of(plan).warnings());
    }

    /// Returns who asks, or throws if they may not.
    private Owner admit(Action action) {
        Gate gate = node.gate();
        List<Identity> callers = request.sender()
                .user()
                .map(user -> gate.behind(new Identity(user), callers(), action))
                .orElseGet(PlanDesk::callers);
        if (isWorker || !callers.isEmpty()) {
            gate.admit(callers, action).ifPresent(why -> {
                throw new CoordinationException(CoordinationException.Kind.DENIED, why);
            });
        }
        return gate.ownerOf(callers);
    }
}
