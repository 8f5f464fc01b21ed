package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.Step;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A task of a plan that was submitted later, but has overtaken a failed or paused one and changed the same tenant or
/// target. The older task must not undo that unasked.
record NewerTask(TaskRecord task, TenantPlan plan) {

    boolean hasWritten(URI target) {
        return task.memory().notes().containsKey(target.toString());
    }

    /// The steps whose changes may be in effect, in order.
    List<Step> begunSteps() {
        List<Step> steps = new ArrayList<>();
        for (int stage = 0; stage < task.stages().size(); stage++) {
            for (int step = 0; step < task.stages().get(stage).begun(); step++) {
                steps.add(plan.step(stage, step, "key", 0).step());
            }
        }
        return steps;
    }

    /// Whether this task has brought another version by means of what a step of the older one uses. The effect of such
    /// a step is not known, unlike that of `set-configuration`, which compares values by itself.
    boolean supersedes(Step older, TaskRecord olderTask, TenantPlan olderPlan) {
        return !(older instanceof SetConfiguration)
                && task.tenant().equalsIgnoreCase(olderTask.tenant())
                && plan.version().isPresent()
                && olderPlan.version().isPresent()
                && !plan.version().equals(olderPlan.version())
                && begunSteps().stream()
                        .anyMatch(own -> !Collections.disjoint(own.touches(), older.touches())
                                || (own instanceof CallFunction call && call.callsTheSameAs(older)));
    }

    IllegalStateException conflict(String what) {
        return new IllegalStateException("HYP-ROLL-004 the newer plan " + task.plan() + " has changed " + what
                + plan.version().map(version -> ", to version " + version).orElse("")
                + "; roll that plan back first, skip this tenant, or add --overwrite to the retry or rollback to undo"
                + " its change");
    }
}
