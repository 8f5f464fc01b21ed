package dev.hypha.rollout.internal;

import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.security.internal.rights.Owner;

/// The rights that requests about plans take. Functions on workers once needed none, since they acted as their node.
public final class PlanActions {
    /// The function that checks a plan on a driver.
    public static final String CHECK = "dev.hypha.rollout.check";

    /// The function that changes plans for clients. It has the name of the right with which clients of earlier
    /// releases write the registers, so one rule serves both.
    public static final String WRITE = "dev.hypha.coordination.write." + PlanStore.SPACE;

    /// The function that shows plans to clients. Like [#WRITE], it has the name of the right for the registers.
    public static final String READ = "dev.hypha.coordination.read." + PlanStore.SPACE;

    private PlanActions() {}

    /// A dry run, or the check before a submission.
    ///
    /// @param isSent whether a peer has sent the request, as opposed to a function that runs here
    public static Action check(boolean isSent) {
        Need need = Need.toCall(CHECK);
        return Action.read("check", "a plan").needs(isSent ? need : need.formerly(Need.NOTHING));
    }

    public static Action see(String plan, Owner owner) {
        return Action.read("see", named(plan)).of(owner).needs(Need.toSee(READ).formerly(Need.NOTHING));
    }

    public static Action seeAll() {
        return Action.read("see", "all plans").needs(Need.of(Permission.READ_STATE, READ));
    }

    public static Action submit(String plan) {
        return Action.change("submit", named(plan)).needs(Need.toCall(WRITE).formerly(Need.NOTHING));
    }

    /// An order, a deletion, or a submission of a plan that is there.
    public static Action control(String verb, String plan, Owner owner) {
        return Action.change(verb, named(plan))
                .of(owner)
                .needs(Need.toControl(WRITE).formerly(Need.NOTHING));
    }

    public static Action order(TaskInput.Order order, String plan, Owner owner) {
        return control(
                order.verb() == TaskInput.Verb.ROLLBACK
                        ? "roll back"
                        : order.verb().text(),
                plan,
                owner);
    }

    public static Action takeOver(String plan, Owner owner) {
        return Action.change("take over", named(plan))
                .of(owner)
                .needs(Need.of(Permission.ADMINISTER, WRITE))
                .needs(Need.toCall(WRITE))
                .needs(Need.toCall(CHECK));
    }

    /// A step or a health check that reads or writes a file or an address.
    static Action use(String path, Owner owner) {
        return Action.read("let a plan use", path).of(owner).needs(Need.toUsePath(WRITE, path));
    }

    static Action drain(Owner owner) {
        return Action.read("let a plan replace", "nodes")
                .of(owner)
                .needs(Need.of(Permission.DRAIN, Access.SOME_FUNCTION).formerly(Need.NOTHING));
    }

    private static String named(String plan) {
        return "the plan " + plan;
    }
}
