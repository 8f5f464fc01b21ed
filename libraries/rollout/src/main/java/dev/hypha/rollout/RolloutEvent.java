package dev.hypha.rollout;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// One change of a task. It is stored in the same write as the change, so there is exactly one for each.
///
/// @param plan the id of the plan
/// @param tenant the tenant of the task
/// @param sequence its number in the task: from 1, without gaps
/// @param position orders the events of all tasks; it has gaps
/// @param at the time on the node that made the change
/// @param kind what has happened
/// @param details such as `stage` and `reason`; `docs/rollouts.md` lists them for each kind
public record RolloutEvent(
        String plan, String tenant, long sequence, long position, Instant at, Kind kind, Map<String, String> details) {

    /// What has happened.
    public enum Kind {
        TASK_QUEUED,
        TASK_STARTED,
        TASK_TAKEN_OVER,
        STOP_REQUESTED,
        TASK_PAUSED,
        TASK_RESUMED,
        TASK_CANCELLED,
        TASK_COMPLETED,
        TASK_FAILED,
        TASK_RETRIED,
        STAGE_STARTED,
        STAGE_SUCCEEDED,
        STAGE_FAILED,
        ROLLBACK_QUEUED,
        TASK_ROLLING_BACK,
        TASK_ROLLED_BACK,
        TASK_ROLLBACK_FAILED,
        STAGE_ROLLING_BACK,
        STAGE_ROLLED_BACK,
        STAGE_ROLLBACK_FAILED
    }

    /// The key by which a consumer recognizes a repeated delivery.
    ///
    /// @return plan, tenant and sequence
    public String id() {
        return plan + "/" + tenant + "/" + sequence;
    }

    /// The event for people.
    ///
    /// @return such as `acme #3 stage started: stage=configure`
    public String text() {
        return tenant + " #" + sequence + " "
                + kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + (details.isEmpty() ? "" : ": ")
                + details.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining(", "));
    }
}
