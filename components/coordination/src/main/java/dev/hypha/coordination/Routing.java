package dev.hypha.coordination;

import dev.hypha.Selector;

/// Selects the subscribers that receive an event.
public sealed interface Routing {

    /// All subscribers on the node that publishes.
    record Local() implements Routing {}

    /// All subscribers on nodes with certain labels.
    ///
    /// @param nodes selects the nodes
    record Everyone(Selector nodes) implements Routing {}

    /// One of the subscribers on nodes with certain labels. They take turns, and one that has no room is skipped.
    ///
    /// @param nodes selects the nodes
    record One(Selector nodes) implements Routing {}
}
