package dev.hypha.core;

import java.util.List;
import java.util.function.Supplier;

/// The parts that decide where a node's calls go, and where they go instead. The [Dispatcher] asks them, and each
/// [CallerLink] tells them what its callee reports.
record Routing(
        Destinations destinations,
        NodeHealth health,
        SuspectCalls suspects,
        Balancing balancing,
        Detours detours,
        Witnesses witnesses,
        UndecidedCalls undecided,
        CallsWithFiles files) {

    /// @param candidates creates the destinations from the present connections
    /// @param links all links, as calls also wait on one that a renewal has replaced
    static Routing of(NodeBase node, Supplier<List<Destination>> candidates, Supplier<List<CallerLink>> links) {
        NodeHealth health = new NodeHealth(node.id());
        SuspectCalls suspects = new SuspectCalls();
        Destinations destinations = new Destinations(node, health, suspects, candidates);
        Witnesses witnesses = new Witnesses(destinations);
        Balancing balancing = new Balancing(node, destinations, health, links);
        return new Routing(
                destinations,
                health,
                suspects,
                balancing,
                new Detours(destinations, balancing, links),
                witnesses,
                new UndecidedCalls(node, destinations, witnesses),
                new CallsWithFiles());
    }
}
