package dev.hypha.membership;

import dev.hypha.ClusterNode;
import dev.hypha.ClusterView;
import dev.hypha.NodeId;
import dev.hypha.spi.StableHash;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Requires more than half of some named workers.
///
/// Two sides that count differently could both find a quorum. So each node publishes its list as a label. While a
/// worker with another list or none is known, the former policy must agree too, as in Raft's joint consensus.
final class MemberQuorum implements QuorumPolicy {
    private static final String LABEL = "quorum-members";

    private final SortedSet<NodeId> members;
    private final String mark;
    private final QuorumPolicy former;
    /// A dead one stays, because it may be alive on another side.
    private final SortedSet<NodeId> countingOtherwise = new TreeSet<>();

    MemberQuorum(Set<NodeId> members, QuorumPolicy former) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException("a quorum needs at least 1 member, but none was named");
        }
        this.members = new TreeSet<>(members);
        this.mark = Long.toHexString(
                StableHash.of(this.members.stream().map(NodeId::name).collect(Collectors.joining(","))));
        this.former = former;
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(LABEL, mark);
    }

    @Override
    public Optional<String> fenced(ClusterView view) {
        int present = 0;
        for (ClusterNode node : view.nodes()) {
            if (node.state() == ClusterNode.State.LEFT
                    || mark.equals(node.facts().labels().get(LABEL))) {
                countingOtherwise.remove(node.id());
            } else if (Quorum.counts(node)) {
                countingOtherwise.add(node.id());
            }
            if (Quorum.counts(node) && members.contains(node.id())) {
                present++;
            }
        }
        Optional<String> formerly = former.fenced(view); // always, because it learns from each view
        return Quorum.verdict(present, members.size())
                .map(why -> why + "; only the quorum-members " + members + " count")
                .or(() -> formerly.filter(_ -> !countingOtherwise.isEmpty())
                        .map(why -> why + "; all workers count until " + countingOtherwise
                                + " have the same quorum-members"));
    }
}
