package dev.hypha.coordination;

import dev.hypha.NodeId;
import java.util.List;
import java.util.Map;

/// The result of comparing the replicas of all groups.
///
/// @param groups in the order of their numbers
public record ConsistencyReport(List<GroupCheck> groups) {

    /// Whether all replicas were compared, and agree.
    ///
    /// @return false also if a digest could not be obtained
    public boolean consistent() {
        return groups.stream().allMatch(group -> group.problems().isEmpty());
    }

    /// The comparison within one group.
    ///
    /// @param group its number
    /// @param index the position in the log at which all digests were computed
    /// @param digests the SHA-256 of each replica that answered
    /// @param diverged the replicas that differ from a majority, and were told to reload
    /// @param problems a sentence for each difference and each missing digest
    public record GroupCheck(
            int group, long index, Map<NodeId, String> digests, List<NodeId> diverged, List<String> problems) {}
}
