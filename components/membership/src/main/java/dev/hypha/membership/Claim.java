package dev.hypha.membership;

import dev.hypha.NodeId;
import org.jspecify.annotations.Nullable;

/// A statement about a node, as in one row of a packet.
///
/// @param id the node
/// @param incarnation the start time of the process that the claim is about
/// @param revision how often that process has described itself; a higher revision refutes all claims about lower
///     ones
/// @param status the claimed status
/// @param claimer the node that declares it suspect or dead; the node itself for the other two statuses
/// @param member its description; null if the reader skipped it, because it contained nothing new
record Claim(
        NodeId id,
        long incarnation,
        int revision,
        Status status,
        NodeId claimer,
        @Nullable Member member) {
    /// Whether this claim is about a later description than another claim.
    boolean isAfter(long otherIncarnation, int otherRevision) {
        return incarnation > otherIncarnation || (incarnation == otherIncarnation && revision > otherRevision);
    }
}
