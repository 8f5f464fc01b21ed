package dev.hypha.membership;

import dev.hypha.ClusterView;
import dev.hypha.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides whether a node's side of a divided cluster may do work that must not be done on two sides at the
/// same time.
///
/// A policy is asked after each change of the view. Its answer depends only on that view and the views before. So a
/// node is fenced when too many others are gone, and the fence is lifted automatically when they are back. Each node
/// has its own policy object, used by one thread at a time.
///
/// Draining and fenced nodes count as present: a fence limits what a node may start, but the node is not gone.
/// Suspected nodes count until they are declared dead. Clients, which run no calls, do not count. A membership by
/// consensus can implement this interface too.
public interface QuorumPolicy {
    /// Decides whether this side is fenced.
    ///
    /// @param view the cluster as the node knows it
    /// @return the reason why it is fenced, for people; empty if it may continue
    Optional<String> fenced(ClusterView view);

    /// The labels that a worker with this policy must have, so that others know how it counts.
    ///
    /// @return none for most policies
    default Map<String, String> labels() {
        return Map.of();
    }

    /// Requires more than half of some workers. Any number of others may come and die.
    ///
    /// @param members at least one
    /// @param former must agree too, while a worker is known that lacks the [#labels] of this policy
    /// @return the policy
    static QuorumPolicy ofMembers(Set<NodeId> members, QuorumPolicy former) {
        return new MemberQuorum(members, former);
    }

    /// Requires more than half of a cluster of a fixed size.
    ///
    /// @param size the number of nodes that run calls when all are present; at least 1
    /// @return the policy
    static QuorumPolicy ofSize(int size) {
        return new Quorum(size);
    }

    /// Requires more than half of all nodes that were ever seen and have not left. This suits clusters whose
    /// nodes leave normally when the cluster shrinks.
    ///
    /// A dead node counts for as long as this node runs. Otherwise a side without a majority would gain one when
    /// dead nodes are forgotten.
    ///
    /// @return the policy
    static QuorumPolicy learned() {
        return new LearnedQuorum();
    }

    /// Requires the node that started first; see [OldestQuorum].
    ///
    /// @return the policy
    static QuorumPolicy oldest() {
        return new OldestQuorum();
    }

    /// Never fences. This suits clusters whose calls may all run twice.
    ///
    /// @return the policy
    static QuorumPolicy off() {
        return _ -> Optional.empty();
    }
}
