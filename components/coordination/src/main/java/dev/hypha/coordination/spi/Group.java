package dev.hypha.coordination.spi;

import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.Reads;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// One member's access to a consensus group. No method blocks. The engine decides how many members make a quorum.
///
/// @param <C> the type of commands
/// @param <R> the type of their results
public interface Group<C, R> {

    /// The latest term that this member knows. Each leader has a larger term than the one before.
    ///
    /// @return empty while the replica does not run
    OptionalLong term();

    /// Whether this member believes that it leads, and has applied all commands of earlier leaders.
    ///
    /// @return its term if it does
    OptionalLong leading();

    /// Appends a command to the log. Only the leader can do this.
    ///
    /// @param command the command
    /// @return completes after the local replica has applied it; after a failure it may still be committed
    CompletableFuture<Commit<R>> propose(C command);

    /// Makes sure that the local replica contains every command that was answered before this call.
    ///
    /// @param reads whether a lease is enough
    /// @return fails if this member may no longer lead
    CompletableFuture<?> confirmLeadership(Reads reads);

    /// Adds or removes one member. Only the leader can do this.
    ///
    /// @param members all members after the change
    /// @return completes when the change is committed
    CompletableFuture<?> changeMembers(Set<String> members);

    /// Makes another member the leader.
    ///
    /// @param member its id
    /// @return completes when it leads
    CompletableFuture<?> handOver(String member);

    /// The state of this member.
    ///
    /// @return a snapshot
    GroupState state();

    /// A committed command.
    ///
    /// @param <R> the type of the result
    /// @param index its position in the log
    /// @param result what the replica returned
    /// @param votes returns the members that have acknowledged it, with their proofs
    record Commit<R>(long index, R result, Supplier<List<ProposalEvent.Acknowledged>> votes) {}
}
