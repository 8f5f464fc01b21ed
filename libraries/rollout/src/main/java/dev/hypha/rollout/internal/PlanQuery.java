package dev.hypha.rollout.internal;

/// What a program wants to know about plans. One that may not read their registers sends it to a worker as JSON.
///
/// @param format 1
/// @param plan an id; for `FIND` also a name; empty for `LIST` and `DRIVER`
/// @param after the position of the last known event
/// @param sender for whom it is sent
public record PlanQuery(int format, Kind kind, String plan, long after, PlanRequest.Sender sender) {
    /// What is asked.
    public enum Kind {
        LIST,
        FIND,
        DRIVER,
        OWNER,
        STATUS,
        IS_ACTIVE,
        WARNINGS,
        EVENTS,
        PLAN_EVENTS
    }
}
