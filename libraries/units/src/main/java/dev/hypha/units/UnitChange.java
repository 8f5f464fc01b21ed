package dev.hypha.units;

import dev.hypha.NodeId;
import java.util.List;

/// A change that the cluster has stored.
///
/// @param nodes the workers that have applied it. Others do so when they are reached again
/// @param warnings what an operator should know, such as the workers that were left out
public record UnitChange(List<NodeId> nodes, List<String> warnings) {}
