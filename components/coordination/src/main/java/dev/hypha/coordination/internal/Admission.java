package dev.hypha.coordination.internal;

import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Permission;
import dev.hypha.transport.PeerInfo;
import java.util.Optional;

/// Decides which requests of a peer are answered. With certificates, only nodes can claim that they run calls.
record Admission(NodeBridge node) {
    private static final String PREFIX = "dev.hypha.coordination.";

    /// Returns why a request is refused, or empty.
    Optional<String> denial(PeerInfo from, Request request) {
        return switch (request) {
            case Request.Locate _, Request.Announce _ -> Optional.empty();
            case Request.Status _ -> nodesOr(Permission.READ_STATE, from);
            case Request.ToGroup(var _, Request.Action action) -> denial(from, action);
        };
    }

    private Optional<String> denial(PeerInfo from, Request.Action action) {
        return switch (action) {
            case Request.Order _ ->
                from.hello().runsCalls()
                        ? Optional.empty()
                        : Optional.of(from.identity() + " is a client, and only nodes may act as members");
            case Request.Propose(var _, Command.Advance _, var _) ->
                Optional.of("only the leader of a group skips revisions");
            case Request.Compare _,
                    Request.MoveLeader _,
                    Request.Reload _,
                    Request.Propose(var _, Command.Revoke _, var _) -> nodesOr(Permission.ADMINISTER, from);
            case Request.Propose(var _, Command command, var _) ->
                inSpace(from, "write.", command.space(), Permission.ADMINISTER);
            case Request.Read(Query.Turn turn, var _) -> inSpace(from, "write.", turn.space(), Permission.ADMINISTER);
            case Request.Read(Query query, var _) -> inSpace(from, "read.", query.space(), Permission.READ_STATE);
        };
    }

    /// Nodes may use all spaces: any of them can become a member, and then has the data.
    private Optional<String> inSpace(PeerInfo from, String verb, String space, Permission forSystem) {
        return space.equals(Spaces.SYSTEM) || from.hello().runsCalls()
                ? nodesOr(forSystem, from)
                : node.denial(Permission.CALL, from.identity(), PREFIX + verb + space);
    }

    private Optional<String> nodesOr(Permission permission, PeerInfo from) {
        return from.hello().runsCalls()
                ? Optional.empty()
                : node.denial(permission, from.identity(), PREFIX + "operate");
    }
}
