package dev.hypha.rollout;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// A change of the state of a whole plan. It is stored once, shortly after the [RolloutEvent] that has caused it.
///
/// @param plan the id of the plan
/// @param sequence its number in the plan: from 1, without gaps
/// @param position orders it among the events of all plans and tasks; it has gaps
/// @param at the time on the node that has stored it
/// @param kind what has happened
/// @param details `tasks` has their counts, and `awaitsApproval` the wave for which the plan has paused
public record PlanEvent(String plan, long sequence, long position, Instant at, Kind kind, Map<String, String> details) {

    /// What has happened.
    public enum Kind {
        /// Its first task has started.
        PLAN_STARTED,
        /// It was paused, or waits for the approval of a wave.
        PLAN_PAUSED,
        /// It goes on after it had stopped, such as by a retry or an approval.
        PLAN_RESUMED,
        /// All tasks have completed, or were skipped.
        PLAN_COMPLETED,
        /// A task has failed, and nothing runs any more.
        PLAN_FAILED,
        /// It was given up.
        PLAN_CANCELLED,
        /// A rollback has begun.
        PLAN_ROLLING_BACK,
        /// A rollback has ended, of all tasks or of some.
        PLAN_ROLLED_BACK,
        /// A rollback has stopped half way.
        PLAN_ROLLBACK_FAILED
    }

    /// The key by which a consumer recognizes a repeated delivery.
    ///
    /// @return plan and sequence
    public String id() {
        return plan + "/" + sequence;
    }

    /// The event for people.
    ///
    /// @return such as `#2 plan completed: tasks=3 completed`
    public String text() {
        return "#" + sequence + " " + kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": "
                + details.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining(", "));
    }
}
