package dev.hypha.rollout.internal;

import dev.hypha.rollout.RolloutEvent.Kind;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.internal.TaskRecord.Position;
import dev.hypha.rollout.internal.TaskRecord.StageRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Adds to an event how far its task has got.
final class EventDetails {
    private static final Set<Kind> WITH_PROGRESS =
            Set.of(Kind.STAGE_SUCCEEDED, Kind.TASK_PAUSED, Kind.TASK_CANCELLED, Kind.TASK_FAILED, Kind.TASK_COMPLETED);
    private static final Set<Kind> WITH_RETRY = Set.of(Kind.TASK_RETRIED, Kind.TASK_FAILED, Kind.TASK_COMPLETED);

    private EventDetails() {}

    static Map<String, String> of(Kind kind, List<StageRecord> stages, Position position, Object... keysAndValues) {
        Map<String, String> details = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            details.put(keysAndValues[i].toString(), keysAndValues[i + 1].toString());
        }
        if (kind == Kind.TASK_CANCELLED) {
            stages.reversed().stream()
                    .filter(stage -> stage.begun() > 0)
                    .findFirst()
                    .ifPresent(stage -> details.put("stage", stage.name()));
        }
        if (WITH_PROGRESS.contains(kind)) {
            long done = stages.stream()
                    .filter(stage -> stage.state() == RolloutState.COMPLETED)
                    .count();
            details.put("stagesDone", Long.toString(done));
            details.put("stages", Integer.toString(stages.size()));
        }
        if (WITH_RETRY.contains(kind) && position.attempt() > 1) {
            details.put("retry", Integer.toString(position.attempt() - 1));
        }
        return details;
    }
}
