package dev.hypha.coordination.internal.net;

import dev.hypha.NodeId;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Query;
import java.util.List;

/// What a node asks of another one.
public sealed interface Request {

    /// Asks whether the node keeps state. Answered with [Reply.Located] or [Reply.NoServer].
    record Locate() implements Request {}

    /// Answered with [Reply.Report].
    record Status() implements Request {}

    /// Announces all subscribers that the sender can reach. Answered with those of the receiver.
    record Announce(Reply.Subscribers subscribers) implements Request {}

    /// A request to one replica of a group.
    record ToGroup(int group, Action action) implements Request {}

    /// What a replica is asked to do.
    sealed interface Action {
        /// The format that a node must know to read the request.
        default int format() {
            return switch (this) {
                case Propose propose -> propose.command().format();
                case Read read -> read.query().format();
                case Order order -> order.verb() == Verb.RELOAD ? 2 : 1;
                case Compare _ -> 1;
                case MoveLeader _, Reload _ -> 2;
                case RenewAll _ -> 3;
            };
        }
    }

    /// Commits a command.
    ///
    /// @param votes whether the reply should list the acknowledgements
    record Propose(Entry.Origin origin, Command command, boolean votes) implements Action {}

    /// Commits a [Command.Renew] for each claim, which is all that the log shows of it. Answered with [Reply.Renewed].
    record RenewAll(List<Command.Claim> claims) implements Action {}

    record Read(Query query, Reads reads) implements Action {}

    /// Makes the leader compare the replicas.
    record Compare() implements Action {}

    /// Makes the leader hand the group to a node.
    record MoveLeader(NodeId node) implements Action {}

    /// Makes the leader order the replica of a node to reload.
    record Reload(NodeId node) implements Action {}

    /// An order from one member to another. It is ignored if the node is now another member.
    ///
    /// @param term the sender's term
    /// @param membersIndex the sender's last change of members; with the term it reveals an outdated order
    record Order(Verb verb, String member, long term, long membersIndex) implements Action {
        /// Asks a member for its term. That changes nothing, so it is never outdated.
        public static Order askingForTerm(String member) {
            return new Order(Verb.TERM, member, 0, 0);
        }
    }

    enum Verb {
        /// Answer with the term.
        TERM,
        /// Create an empty replica.
        HOST,
        /// Delete the replica, which is no longer a member.
        DROP,
        /// Stop answering, because the replica differs from the others.
        WITHDRAW,
        /// Stop answering, because an operator says so.
        RELOAD
    }
}
