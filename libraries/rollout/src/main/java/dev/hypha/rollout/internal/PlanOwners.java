package dev.hypha.rollout.internal;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.rollout.OwnedPlan;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.security.internal.rights.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/// The owners of plans. Each has a register beside its plan, because the plan's revision is its place in the queue,
/// which a new owner must not change. Only workers write an owner; coordination names a client that stores a plan
/// itself.
public record PlanOwners(PlanStore planStore) {
    static final String PREFIX = "owner/";

    /// What a register holds.
    ///
    /// @param format 1
    record Stored(int format, List<String> chain) {
        Owner owner() {
            return Owner.ofUris(chain);
        }
    }

    private Registers<Stored> registers() {
        return planStore.coordination.registers(PlanStore.SPACE, Stored.class);
    }

    public Owner of(String plan) throws InterruptedException {
        return registers()
                .get(PREFIX + plan)
                .map(stored -> stored.value().owner())
                .orElse(Owner.UNKNOWN);
    }

    /// The plans, the latest first.
    ///
    /// @param shows receives the id and the owner of each
    public List<OwnedPlan> list(BiPredicate<String, Owner> shows) throws InterruptedException {
        List<PlanSummary> plans = planStore.summaries();
        Map<String, Versioned<Stored>> owners = registers().list(PREFIX).all();
        List<OwnedPlan> shown = new ArrayList<>();
        for (PlanSummary plan : plans) {
            Owner owner = Optional.ofNullable(owners.get(PREFIX + plan.id()))
                    .map(stored -> stored.value().owner())
                    .orElse(Owner.UNKNOWN);
            if (shows.test(plan.id(), owner)) {
                shown.add(new OwnedPlan(plan, owner.name()));
            }
        }
        return shown;
    }

    public void set(String plan, Owner owner) throws InterruptedException {
        long unusedRevision = planStore.coordination.commit(List.of(setting(plan, owner)));
    }

    Write setting(String plan, Owner owner) {
        return registers().putting(PREFIX + plan, new Stored(1, owner.uris()), Condition.always());
    }
}
