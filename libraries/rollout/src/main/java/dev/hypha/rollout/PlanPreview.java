package dev.hypha.rollout;

import dev.hypha.rollout.spi.Step;
import java.util.List;

/// What a plan would do.
///
/// @param name its name
/// @param maxConcurrency how many tasks would run at once
/// @param locks what it would lock from its first task to its last
/// @param tasks in the order in which they would start
public record PlanPreview(String name, int maxConcurrency, List<String> locks, List<TaskPreview> tasks) {

    /// The task of one tenant.
    ///
    /// @param tenant its name
    /// @param wave its wave
    /// @param locks what it would lock while it runs
    /// @param stages its stages
    public record TaskPreview(String tenant, int wave, List<String> locks, List<StagePreview> stages) {}

    /// A stage of one tenant.
    ///
    /// @param name its name
    /// @param steps the types of its steps
    /// @param changes what they would change
    /// @param unknown why the changes of some steps could not be found out
    /// @param health its health check
    public record StagePreview(
            String name, List<String> steps, List<Step.Difference> changes, List<String> unknown, String health) {}
}
