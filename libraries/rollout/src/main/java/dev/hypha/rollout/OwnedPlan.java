package dev.hypha.rollout;

/// A plan in a list, with its owner.
///
/// @param plan its name and state
/// @param owner the identity with whose rights its steps run; empty if an earlier release has stored it without one
public record OwnedPlan(PlanSummary plan, String owner) {}
