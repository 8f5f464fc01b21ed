package dev.hypha.rollout;

import dev.hypha.NodeId;
import dev.hypha.rollout.internal.EventFeed;
import dev.hypha.rollout.internal.PlanActions;
import dev.hypha.rollout.internal.PlanOwners;
import dev.hypha.rollout.internal.PlanQuery;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.StatusReader;
import java.util.ArrayList;
import java.util.List;

/// Answers a query from the registers, with what its callers may see.
record QueryDesk(PlanStore planStore, PlanGuard guard) {
    Object answer(PlanQuery query) throws InterruptedException {
        String plan = query.plan();
        return switch (query.kind()) {
            case LIST -> owners().list(guard::shows).toArray(OwnedPlan[]::new);
            case FIND -> find(plan.strip());
            case DRIVER -> planStore.lastDriver().map(NodeId::name).stream().toArray(String[]::new);
            case OWNER -> admit(plan) ? owners().of(plan).name() : "";
            case STATUS -> reader(plan).status();
            case IS_ACTIVE -> reader(plan).isActive();
            case WARNINGS -> reader(plan).warnings().toArray(String[]::new);
            case EVENTS ->
                events(query, EventFeed.ofTasks(planStore, plan + "/")).toArray(RolloutEvent[]::new);
            case PLAN_EVENTS ->
                events(query, EventFeed.ofPlans(planStore, plan + "/")).toArray(PlanEvent[]::new);
        };
    }

    /// An id needs no right, so that each request about the plan is decided and recorded as what it is.
    private String find(String idOrName) throws InterruptedException {
        List<String> seen = new ArrayList<>();
        for (String id : planStore.idsOf(idOrName)) {
            if (id.equals(idOrName)) {
                return id;
            } else if (guard.seesAll() || guard.shows(id, owners().of(id))) {
                seen.add(id);
            }
        }
        if (seen.size() != 1) {
            throw PlanStore.notOne(idOrName, seen.size());
        }
        return seen.getFirst();
    }

    private StatusReader reader(String id) throws InterruptedException {
        if (!admit(id)) {
            throw PlanStore.notOne(id, 0);
        }
        return new StatusReader(planStore, id);
    }

    private <E> List<E> events(PlanQuery query, EventFeed<E> feed) throws InterruptedException {
        return admit(query.plan()) ? feed.after(query.after()) : List.of();
    }

    /// Throws if the callers may not see a plan.
    ///
    /// @return false if nothing may be read: what a forgotten plan has left has no owner
    private boolean admit(String id) throws InterruptedException {
        if (guard.seesAll()) {
            return true;
        } else if (!planStore.has(id)) {
            return false;
        }
        var _ = guard.admit(PlanActions.see(id, owners().of(id)));
        return true;
    }

    private PlanOwners owners() {
        return new PlanOwners(planStore);
    }
}
