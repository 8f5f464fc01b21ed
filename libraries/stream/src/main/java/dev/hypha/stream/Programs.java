package dev.hypha.stream;

import dev.hypha.stream.internal.plan.Plan;

/// Turns programs into plans.
final class Programs {
    private Programs() {}

    static Plan plan(StreamProgram program) {
        Plan plan = new Plan();
        program.define(new Inputs(plan), new Outputs(plan));
        return plan;
    }
}
