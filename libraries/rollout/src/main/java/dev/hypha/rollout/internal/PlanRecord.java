package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.Stage;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What the tasks of a plan share, as it is stored. It never changes.
///
/// @param queue the plan's own id, unless it shares its limit with other plans
/// @param settings those of the application, overridden by those of the plan; one more has the [PlanRules]
/// @param bytes an estimate of the room that the plan and its tasks can take
public record PlanRecord(
        String id,
        String name,
        Instant submitted,
        String queue,
        int maxConcurrency,
        List<String> locks,
        Map<String, Object> settings,
        List<Stage> stages,
        long bytes) {

    PlanRecord with(PlanRules rules) {
        Map<String, Object> all = new LinkedHashMap<>(settings);
        all.put(PlanRules.SETTING, Texts.json(rules));
        return new PlanRecord(id, name, submitted, queue, maxConcurrency, locks, all, stages, bytes);
    }
}
