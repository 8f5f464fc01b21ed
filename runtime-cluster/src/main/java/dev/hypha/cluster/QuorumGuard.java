package dev.hypha.cluster;

import dev.hypha.ClusterView;
import dev.hypha.NodeFacts;
import dev.hypha.core.FencePolicy;
import dev.hypha.core.Node;
import dev.hypha.membership.QuorumPolicy;
import dev.hypha.membership.Standing;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Raises the fence of a node while its part of the cluster has no quorum, and publishes this. Used by the thread of
/// the membership.
final class QuorumGuard {
    private final Node node;
    private final QuorumPolicy policy;
    private final boolean needsOthers;
    private boolean awaitsView;
    private boolean fenced;

    QuorumGuard(Node node, ClusterStart.Society society) {
        this.node = node;
        this.policy = policy(society);
        this.needsOthers = (society.members().isEmpty()
                        ? society.clusterSize() > 1
                        : !society.members().equals(Set.of(node.self().id())))
                && (society.fencing() == FencingPolicy.AUTO || society.fencing() == FencingPolicy.QUORUM);
    }

    /// Fences a node that has no quorum alone. Called before it listens, because the first view can take seconds.
    void fenceUntilFirstView() {
        if (needsOthers) {
            awaitsView = true;
            node.fence("it has not met the other nodes yet", FencePolicy.IDEMPOTENT_ONLY);
        }
    }

    static QuorumPolicy policy(ClusterStart.Society society) {
        int size = society.clusterSize();
        QuorumPolicy ofAll = size > 0 ? QuorumPolicy.ofSize(size) : QuorumPolicy.learned();
        if (!society.members().isEmpty()) {
            return QuorumPolicy.ofMembers(society.members(), ofAll);
        }
        return switch (society.fencing()) {
            case AUTO -> size > 0 ? ofAll : QuorumPolicy.off();
            case QUORUM -> ofAll;
            case STATIC_OLDEST -> QuorumPolicy.oldest();
            case OFF -> QuorumPolicy.off();
        };
    }

    /// Adds the labels by which other workers know how this one counts. A program may have replaced all. For any
    /// thread.
    NodeFacts marked(NodeFacts facts) {
        Map<String, String> labels = new HashMap<>(facts.labels());
        labels.putAll(policy.labels());
        return facts.runsCalls() ? facts.withLabels(labels) : facts;
    }

    /// Checks a new view. It can be repeated if there was no memory.
    ///
    /// @param publish receives the node's new standing, if it has changed
    void weigh(ClusterView view, Consumer<Standing> publish) {
        Optional<String> reason = policy.fenced(view);
        if (awaitsView && reason.isEmpty()) {
            node.unfence();
        }
        awaitsView = false;
        if (reason.isPresent() == fenced) {
            return;
        }
        reason.ifPresentOrElse(why -> node.fence(why, FencePolicy.IDEMPOTENT_ONLY), node::unfence);
        publish.accept(reason.isPresent() ? Standing.FENCED : Standing.ACTIVE);
        fenced = reason.isPresent();
    }
}
