package dev.hypha.rollout.internal;

import dev.hypha.rollout.PlanPreview;
import dev.hypha.rollout.spi.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// Asks the steps of a checked plan what they would change.
final class DryRun {
    private static final int TENANTS_AT_ONCE = 16;

    private final ExtensionRegistry registry;
    private final PlanRecord plan;
    private final boolean showsSecrets;

    /// By tenant. Each list is only used by the thread of its tenant.
    private final Map<String, List<String>> warnings = new ConcurrentHashMap<>();

    DryRun(ExtensionRegistry registry, PlanRecord plan, boolean showsSecrets) {
        this.registry = registry;
        this.plan = plan;
        this.showsSecrets = showsSecrets;
    }

    /// What [#of] has found in the documents.
    List<String> warnings(List<TaskRecord.Assignment> tasks) {
        return tasks.stream()
                .flatMap(task -> warnings.getOrDefault(task.tenant(), List.of()).stream())
                .map(this::shown)
                .distinct()
                .toList();
    }

    PlanPreview of(List<TaskRecord.Assignment> tasks) {
        return new PlanPreview(
                plan.name(),
                plan.maxConcurrency(),
                plan.locks().stream().map(this::shown).toList(),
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
                task.locks().stream().map(this::shown).toList(),
                IntStream.range(0, plan.stages().size())
                        .mapToObj(stage -> stage(task.tenant(), resolved, stage, assumed))
                        .toList());
    }

    private PlanPreview.StagePreview stage(String tenant, TenantPlan resolved, int stage, Map<String, byte[]> assumed) {
        List<String> types = new ArrayList<>();
        List<Step.Difference> changes = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (int index = 0; index < plan.stages().get(stage).steps().size(); index++) {
            TenantPlan.TimedStep step = resolved.step(stage, index, "KEY", 0);
            types.add(step.type());
            try {
                preview(step.step(), assumed, warnings.computeIfAbsent(tenant, _ -> new ArrayList<>()))
                        .forEach(each -> changes.add(ShownDifference.of(each, !showsSecrets)));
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
                resolved.health(stage)
                        .map(HealthPoll::describe)
                        .map(this::shown)
                        .orElse("none"));
    }

    private static List<Step.Difference> preview(Step step, Map<String, byte[]> assumed, List<String> warnings)
            throws Exception {
        return step instanceof SetConfiguration edit ? edit.preview(assumed, warnings::add) : step.preview(assumed);
    }

    private String shown(String text) {
        return showsSecrets ? text : Secrets.hideInAddresses(text);
    }
}
