package dev.hypha.coordination.spi;

import java.util.List;
import java.util.Optional;

/// A group as one member sees it.
///
/// @param health whether the member's replica runs
/// @param trouble why it does not; empty if it does
/// @param leadership who leads
/// @param members the ids of all voters, in order; during a change, the old and the new ones
/// @param log the positions in the log
public record GroupState(Health health, String trouble, Leadership leadership, List<String> members, Log log) {

    /// Whether a replica runs.
    public enum Health {
        /// It takes part.
        RUNNING,
        /// It has stopped, for example on a full disk. The engine keeps trying to start it.
        FAILED,
        /// Its data is missing or wrong. It must leave the group, and join again without data.
        WITHDRAWN
    }

    /// Who leads a group.
    ///
    /// @param term the latest term
    /// @param leader the leader's id
    /// @param elections how many leaders this member has seen since its start
    public record Leadership(long term, Optional<String> leader, long elections) {}

    /// The positions in a log.
    ///
    /// @param membersIndex the entry that last changed the members
    /// @param committed the last entry that is known to be committed
    /// @param applied the last entry that the replica has applied
    /// @param bytes the size of the log and the snapshots on disk
    public record Log(long membersIndex, long committed, long applied, long bytes) {}

    /// Describes a replica that does not run.
    ///
    /// @param health its health
    /// @param trouble the reason
    /// @return a state without members and log
    public static GroupState stopped(Health health, String trouble) {
        return new GroupState(health, trouble, new Leadership(0, Optional.empty(), 0), List.of(), new Log(0, 0, 0, 0));
    }
}
