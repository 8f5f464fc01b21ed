package dev.hypha.rollout;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A plan with all its tasks.
///
/// @param plan its name and state
/// @param tasks in the order in which they start
/// @param heartbeat the last sign of life of a driver; empty if there never was one
public record PlanStatus(PlanSummary plan, List<TenantStatus> tasks, Optional<DriverBeat> heartbeat) {

    /// Finds a task.
    ///
    /// @param tenant its tenant
    /// @return its status
    public TenantStatus task(String tenant) {
        return tasks.stream()
                .filter(each -> each.tenant().equals(tenant))
                .findAny()
                .orElseThrow(() -> RolloutException.Kind.UNKNOWN.because(
                        "the plan " + plan.id() + " has no tenant '" + tenant + "'"));
    }

    /// The task of one tenant.
    ///
    /// @param tenant its name
    /// @param wave its wave
    /// @param state its state
    /// @param requested `pause`, `cancel` or `rollback`, if that takes effect after the current stage
    /// @param detail what it waits for, what it is doing, or why it has failed
    /// @param stages its stages
    /// @param lastGoodVersion the `version` of the tenant's latest task that completed and was not rolled back
    /// @param times when it ran
    /// @param orders the orders that it accepts now
    public record TenantStatus(
            String tenant,
            int wave,
            RolloutState state,
            Optional<String> requested,
            String detail,
            List<StageStatus> stages,
            Optional<String> lastGoodVersion,
            TaskTimes times,
            List<String> orders) {}

    /// A stage of one tenant.
    ///
    /// @param name its name
    /// @param state `QUEUED` until it starts
    /// @param health the result of its health check, if it has passed one
    public record StageStatus(String name, RolloutState state, String health) {}

    /// When a task ran.
    ///
    /// @param startedAt its first start
    /// @param endedAt its latest end; empty again during a retry or rollback
    /// @param duration the time between the two
    public record TaskTimes(Optional<Instant> startedAt, Optional<Instant> endedAt, Optional<Duration> duration) {}

    /// A heartbeat. A driver sends one each second while tasks run, and otherwise every five seconds.
    ///
    /// @param node the driver's node
    /// @param at the time on that node
    public record DriverBeat(String node, Instant at) {}
}
