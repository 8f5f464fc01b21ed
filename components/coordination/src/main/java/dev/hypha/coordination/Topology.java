package dev.hypha.coordination;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The nodes of a cluster and its consensus groups, as the connected nodes reported them.
///
/// @param algorithm `raft` or `single`; `none` if no connected node keeps state
/// @param nodes the workers, and this node
/// @param groups the groups, in the order of their numbers
/// @param problems a sentence for everything that needs attention, such as a missing quorum
public record Topology(String algorithm, List<NodeInfo> nodes, List<GroupInfo> groups, List<String> problems) {

    /// The leader of the first group, which holds Hypha's own state.
    ///
    /// @return empty during an election
    public Optional<NodeId> leader() {
        return groups.stream().findFirst().flatMap(GroupInfo::leader);
    }

    /// Groups the nodes by their label `region`, or by `zone` if they have none.
    ///
    /// @return the nodes by region; the key is empty for nodes with neither label
    public SortedMap<String, List<NodeId>> regions() {
        return nodes.stream()
                .collect(Collectors.groupingBy(
                        node -> node.labels().getOrDefault("region", node.zone().orElse("")),
                        TreeMap::new,
                        Collectors.mapping(NodeInfo::id, Collectors.toList())));
    }

    /// A consensus group.
    ///
    /// @param number from 0
    /// @param leader the node that leads it
    /// @param term the number of its latest election
    /// @param replicas its members, in the order of their names
    public record GroupInfo(int number, Optional<NodeId> leader, long term, List<ReplicaInfo> replicas) {}

    /// One member's copy of a group.
    ///
    /// @param node its node
    /// @param member its id, which changes when the node loses its folder
    /// @param role `leader`, `follower`, `withdrawn`, `failed` or `unreachable`
    /// @param applied the index of the last log entry in its state
    /// @param lag the number of committed entries that it has not applied
    /// @param logBytes the size of its log and snapshots on disk
    /// @param checked the index of its latest comparison; 0 if there was none since its start
    /// @param digest its digest at that index
    public record ReplicaInfo(
            NodeId node,
            String member,
            String role,
            long applied,
            long lag,
            long logBytes,
            long checked,
            String digest) {}
}
