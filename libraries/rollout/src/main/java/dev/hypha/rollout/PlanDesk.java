package dev.hypha.rollout;

import dev.hypha.DistributedRuntime;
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
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Optional;

/// Decides a request about a plan on this node, and carries it out.
///
/// This is a worker, which has proof of the callers. A client gets here only if no worker takes the request. Then
/// coordination decides about the client's writes, and names it as the owner.
final class PlanDesk {
    private final DistributedRuntime runtime;
    private final PlanRequest request;
    private final PlanStore planStore;
    private final PlanOwners owners;
    private final PlanGuard guard;
    private final boolean isWorker;

    /// A plan that is stored.
    record Submitted(String id, List<String> warnings) {}

    PlanDesk(DistributedRuntime runtime, PlanRequest request) {
        this.runtime = runtime;
        this.request = request;
        this.planStore = request.sender().planStoreOf(runtime);
        this.guard = new PlanGuard(runtime, request.sender());
        this.owners = new PlanOwners(planStore);
        this.isWorker = runtime.self().runsCalls();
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
                        var _ = guard.admit(PlanActions.order(order, plan, ownerOf(plan)));
                        yield new OrderWriter(planStore, plan).give(order, request.tenants());
                    }
                    case FORGET -> {
                        var _ = guard.admit(PlanActions.control("forget", plan, ownerOf(plan)));
                        new OrderWriter(planStore, plan).forget();
                        yield plan;
                    }
                    case TAKE_OVER -> {
                        owners.set(plan, guard.admit(PlanActions.takeOver(plan, ownerOf(plan))));
                        yield plan;
                    }
                });
    }

    /// A name would find a plan, but not its owner.
    private Owner ownerOf(String id) throws InterruptedException {
        if (!planStore.has(id)) {
            throw PlanStore.notOne(id, 0);
        }
        return owners.of(id);
    }

    private PlanReader.Checked check(boolean isSent, boolean preview) throws InterruptedException {
        Owner submitter = guard.admit(PlanActions.check(isSent));
        return new Submission(new PlanQueries(runtime, planStore, request.sender()))
                .check(new Plan(request.plan()), request.suffix(), preview, submitter);
    }

    private Submitted submit(PlanReader.Checked checked) throws InterruptedException {
        PlanRecord plan = checked.plan().orElseThrow();
        if (planStore.has(plan.id())) {
            var _ = guard.admit(PlanActions.control("submit again", plan.id(), owners.of(plan.id())));
        } else {
            Owner owner = guard.admit(PlanActions.submit(plan.id()));
            new PlanWriter(planStore)
                    .add(plan, checked.tasks(), Optional.of(owner).filter(_ -> isWorker));
        }
        return new Submitted(plan.id(), PlanRules.of(plan).warnings());
    }
}
