package dev.hypha.rollout.internal;

import dev.hypha.rollout.PlanPreview;
import dev.hypha.rollout.spi.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// Asks the steps of a checked plan what they would change.
record DryRun(ExtensionRegistry registry, PlanRecord plan) {
    private static final int TENANTS_AT_ONCE = 16;
    private static final int VALUE_LENGTH_MAX = 2000;

    PlanPreview of(List<TaskRecord.Assignment> tasks) {
        return new PlanPreview(
                plan.name(),
                plan.maxConcurrency(),
                plan.locks(),
                tasks.stream()
                        .gather(Gatherers.mapConcurrent(TENANTS_AT_ONCE, this::task))
                        .toList());
    }

    private PlanPreview.TaskPreview task(TaskRecord.Assignment task) {
        TenantPlan resolved = new TenantPlan(registry, plan, task, _ -> {});
        Map<String, byte[]> assumed = new HashMap<>();
        return new PlanPreview.TaskPreview(
                task.tenant(),
                task.wave(),
                task.locks(),
                IntStream.range(0, plan.stages().size())
                        .mapToObj(stage -> stage(resolved, stage, assumed))
                        .toList());
    }

    private PlanPreview.StagePreview stage(TenantPlan resolved, int stage, Map<String, byte[]> assumed) {
        List<String> types = new ArrayList<>();
        List<Step.Difference> changes = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (int index = 0; index < plan.stages().get(stage).steps().size(); index++) {
            TenantPlan.TimedStep step = resolved.step(stage, index, "KEY", 0);
            types.add(step.type());
            try {
                step.step()
                        .preview(assumed)
                        .forEach(each ->
                                changes.add(new Step.Difference(each.what(), cut(each.before()), cut(each.after()))));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                unknown.add(Texts.of(e));
            }
        }
        return new PlanPreview.StagePreview(
                plan.stages().get(stage).name(),
                types,
                changes,
                unknown,
                resolved.health(stage).map(HealthPoll::describe).orElse("none"));
    }

    private static Optional<String> cut(Optional<String> value) {
        return value.map(text -> Texts.cut(text, VALUE_LENGTH_MAX));
    }
}
