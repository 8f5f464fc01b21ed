package dev.hypha.core;

import dev.hypha.NodeId;

/// That a caller avoids a node for one function, because calls fail there that succeed on other nodes.
///
/// @param caller the node or client that sends its calls elsewhere
/// @param function the name of the function
/// @param reason what the caller has seen, for people
public record Avoidance(NodeId caller, String function, String reason) {}
