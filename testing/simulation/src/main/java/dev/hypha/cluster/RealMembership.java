package dev.hypha.cluster;

import dev.hypha.ClusterEvent;
import dev.hypha.NodeFacts;
import dev.hypha.core.Node;
import dev.hypha.discovery.CombinedDiscovery;
import dev.hypha.membership.Member;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.transport.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Gives a node the membership of a [ClusterRuntime], without the rest of its start, which takes longer than a seed.
///
/// It is in this package because [ClusterControl] is not public.
@NullMarked
public final class RealMembership {
    /// A node is declared dead after one or two seconds, which is more than all stalls of a seed.
    private static final MembershipOptions TIMES =
            new MembershipOptions(200, 100, 3, 100, 3, 1_000, 2, 3, 2_000, 0, 3_600_000, 16 * 1024);

    private final ClusterControl control;

    /// Lets a node connect to its peers and join them.
    ///
    /// @param endpoints where it listens
    /// @param listener gets what the node's membership decides
    public RealMembership(Node node, List<String> endpoints, Set<Endpoint> peers, Consumer<ClusterEvent> listener) {
        NodeFacts facts = new NodeFacts(
                Map.of(), List.of(), Map.of(), 0, 0, "simulated", node.self().runsCalls());
        QuorumGuard quorum = new QuorumGuard(node, new ClusterStart.Society(TIMES, FencingPolicy.OFF, 0, Set.of()));
        control = new ClusterControl(
                node,
                Member.starting(node.id(), node.startedAtMillis(), endpoints, facts),
                peers,
                TIMES,
                quorum,
                () -> {});
        var _ = control.watch((_, events) -> events.forEach(listener));
        node.farewell(control::leave);
        control.start(CombinedDiscovery.of(List.of()), false);
    }

    /// Tells the others that the node drains.
    public void draining() {
        control.draining();
    }

    /// Ends without a word to the others.
    public void stop() {
        control.close();
    }
}
