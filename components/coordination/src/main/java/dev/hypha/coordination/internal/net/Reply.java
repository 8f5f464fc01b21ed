package dev.hypha.coordination.internal.net;

import dev.hypha.NodeId;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.GroupState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The answer to a [Request].
public sealed interface Reply {
    Reply DONE = new Decided(Result.DONE, 0, List.of());

    static Reply failed(String why) {
        return new Retry(Optional.empty(), why);
    }

    static Reply of(Result result) {
        return new Decided(result, 0, List.of());
    }

    /// Refuses a request of format 2.
    ///
    /// @param behind the members that are not known to run a release with that format
    static Reply notUpgraded(Collection<NodeId> behind) {
        return of(
                new Result.NotPossible(
                        "HYP-COORD-010 this operation needs a newer release on all members of its group, and " + behind
                                + " run an older one or have not been seen yet; upgrade, start or retire them. Nothing was done"));
    }

    /// A final result.
    ///
    /// @param index the position in the log, if it is that of a command
    record Decided(Result result, long index, List<ProposalEvent.Acknowledged> votes) implements Reply {}

    /// All claims are renewed, except those that the group no longer knows.
    ///
    /// @param gone their ids
    record Renewed(List<Long> gone) implements Reply {}

    /// The request should be repeated, to the leader if it is known.
    record Retry(Optional<NodeId> leader, String why) implements Reply {}

    /// The node keeps no state.
    record NoServer() implements Reply {}

    /// The node keeps state.
    ///
    /// @param bootstrap empty until the cluster is founded
    /// @param hosted the groups that this node has replicas of
    /// @param waiting what the founding waits for
    record Located(Optional<BootstrapConfig> bootstrap, List<Integer> hosted, String waiting) implements Reply {}

    /// Everything that a member tells its peers and operators.
    ///
    /// @param address that of its engine
    record Report(
            String algorithm, String address, Candidacy candidacy, String waiting, Map<Integer, ReplicaReport> replicas)
            implements Reply {
        public String member() {
            return candidacy.member();
        }
    }

    /// A member's part in the founding.
    ///
    /// @param bootstrap the bootstrap config that it has stored
    /// @param draft the only bootstrap config that it currently agrees to
    record Candidacy(String member, Optional<BootstrapConfig> bootstrap, Optional<BootstrapConfig> draft) {}

    record ReplicaReport(GroupState state, Optional<Result.Digested> digest) {}

    record Term(long term) implements Reply {}

    record Compared(ConsistencyReport.GroupCheck check) implements Reply {}

    /// Subscribers of the bus.
    ///
    /// @param version a list replaces those of the same sender that have a lower one
    /// @param refused why the receiver's own subscribers were refused, if any were
    record Subscribers(long version, List<Subscriber> all, Map<Long, String> refused) implements Reply {}

    /// A subscriber of the bus.
    ///
    /// @param tail whether it only observes
    record Subscriber(long id, NodeId node, Map<String, String> labels, String topic, boolean tail) {}
}
