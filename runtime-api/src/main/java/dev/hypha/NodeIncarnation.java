package dev.hypha;

/// One start of a node. A node that restarts or is replaced keeps its name, and is another incarnation. It can be an
/// argument or a result.
///
/// Use it for state in the memory of one node, so that calls fail when that state is lost:
///
/// ```java
/// NodeIncarnation server = runtime.incarnationOf(node).orElseThrow();
/// runtime.spawn(WeightsCalls.update(gradient).on(Placement.onIncarnation(server))).join();
/// ```
///
/// @param node its name
/// @param number drawn at random when it starts
public record NodeIncarnation(NodeId node, long number) {}
