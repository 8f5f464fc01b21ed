package dev.hypha.cli.teams;

import static dev.hypha.cli.teams.TeamCluster.identity;

import dev.hypha.rollout.Plan;

/// Plans for the tests of their rights.
final class TeamPlans {
    /// A rule that the guide lacks, for what a rule denies and not merely omits.
    static final String NO_PAY = "  - {name: no-pay, effect: deny, principals: [" + identity("orders")
            + "], functions: ['shop.Payroll.*']}\n";

    private TeamPlans() {}

    /// A plan of one step, for a tenant of its own.
    static Plan plan(String name, String step) {
        return new Plan("name: %1$s\ntenants: [%1$s]\nstages: [{name: one, health: none, steps: [%2$s]}]\n"
                .formatted(name, step));
    }

    static Plan calling(String name, String function) {
        return plan(name, "{type: call, function: " + function + ", arguments: {plan: " + name + "}}");
    }

    /// A plan that waits for an approval.
    static Plan waiting(String name) {
        return new Plan(calling(name, "shop.Orders.fix").text() + "waves: [{wave: 1, approval: true}]\n");
    }
}
