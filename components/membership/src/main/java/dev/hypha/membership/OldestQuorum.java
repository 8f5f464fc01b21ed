package dev.hypha.membership;

import dev.hypha.ClusterNode;
import dev.hypha.ClusterView;
import dev.hypha.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Gives the quorum to the side with the oldest node: the node that started first, of all that were seen and have not
/// left. This policy suits clusters of an even size, or of two nodes.
///
/// In clusters of three and more, the oldest node is fenced when it is cut off from all others. The others continue
/// if only the oldest node is missing. So its crash does not stop them, and both sides reach the same decision. The
/// nodes' own clocks decide which one is the oldest, and names decide ties; it only matters that all agree.
final class OldestQuorum implements QuorumPolicy {
    private static final Comparator<ClusterNode> AGE =
            Comparator.comparingLong(ClusterNode::incarnation).thenComparing(ClusterNode::id);

    private final Map<NodeId, ClusterNode> known = new HashMap<>();

    @Override
    public Optional<String> fenced(ClusterView view) {
        int present = 0;
        for (ClusterNode node : view.nodes()) {
            if (node.state() == ClusterNode.State.LEFT) {
                known.remove(node.id());
            } else if (Quorum.counts(node)) {
                known.put(node.id(), node);
                present++;
            }
        }
        if (known.isEmpty()) {
            return Optional.empty();
        }
        NodeId oldest = known.values().stream().min(AGE).orElseThrow().id();
        boolean hasOldest = view.node(oldest).filter(Quorum::counts).isPresent();
        if (hasOldest) {
            return known.size() > 2 && present == 1
                    ? Optional.of(oldest + ", the oldest node, is cut off from all others")
                    : Optional.empty();
        }
        return known.size() > 2 && present == known.size() - 1
                ? Optional.empty()
                : Optional.of(oldest + ", the oldest node, is not there");
    }
}
