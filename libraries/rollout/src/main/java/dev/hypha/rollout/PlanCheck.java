package dev.hypha.rollout;

import java.util.List;

/// The result of a dry run.
///
/// @param preview what the plan would do
/// @param rules a sentence for each limit of the plan, and for each wait or approval between its waves
/// @param warnings what is allowed but often a mistake, such as a target that does not exist
public record PlanCheck(PlanPreview preview, List<String> rules, List<String> warnings) {}
