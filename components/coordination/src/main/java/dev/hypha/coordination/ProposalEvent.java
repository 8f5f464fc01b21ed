package dev.hypha.coordination;

/// A step in the course of a proposal, as [Coordination#observing] reports it.
public sealed interface ProposalEvent {

    /// The proposal is about to be sent.
    ///
    /// @param space the space that it changes
    record Proposed(String space) implements ProposalEvent {}

    /// A member had stored the proposal when the leader answered. With etcd or Redis, that is the leader alone.
    ///
    /// @param member the member's id: the name of its node, `~`, and the id of its folder
    /// @param proof what proves the vote in an engine that signs votes; empty with Raft
    record Acknowledged(String member, String proof) implements ProposalEvent {}

    /// The proposal is in the log for good. A [Refused] follows if its condition did not hold.
    ///
    /// @param index its position in the group's log; the proposals of a batch share it
    record Committed(long index) implements ProposalEvent {}

    /// The proposal has failed.
    ///
    /// @param kind the reason
    /// @param why the details
    record Refused(CoordinationException.Kind kind, String why) implements ProposalEvent {}
}
