package dev.hypha.coordination.internal;

import dev.hypha.NodeId;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.backup.Backups;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.transport.PeerInfo;
import java.util.List;
import java.util.Optional;

/// Decides which requests of a peer are answered. With certificates, only nodes can claim that they run calls.
///
/// Nodes may use all spaces: any of them can become a member, and then has the data.
record Admission(Gate gate) {
    private static final Need READ_STATE = need(SpaceUse.READ.basicRightTo(Spaces.SYSTEM));
    private static final Need ADMINISTER = need(SpaceUse.WRITE.basicRightTo(Spaces.SYSTEM));
    private static final Need ADMINISTER_PLANS = need(SpaceUse.WRITE.rightToAllPlans());
    private static final Need READ_PLANS = need(SpaceUse.READ.basicRightTo(PlanRegisters.SPACE));
    private static final Need SEE_ALL_PLANS = need(SpaceUse.READ.rightToAllPlans());

    /// Clients of earlier releases need the registers for their own plans too, so `read-state` only stands in.
    private static final Need USE_ALL_PLANS = new Need(SEE_ALL_PLANS.choices(), Optional.of(Need.NOTHING), true);

    /// Returns why a request is refused, or empty.
    Optional<String> denial(PeerInfo from, Request request) {
        return switch (request) {
            case Request.Locate _, Request.Announce _ -> Optional.empty();
            case Request.Status _ -> admit(from, Action.read("see", "the members of coordination"), READ_STATE);
            case Request.ToGroup(int group, Request.Action action) -> denial(from, group, action);
        };
    }

    private Optional<String> denial(PeerInfo from, int group, Request.Action action) {
        return switch (action) {
            case Request.Order _ ->
                from.hello().runsCalls()
                        ? Optional.empty()
                        : Optional.of(from.identity() + " is a client, and only nodes may act as members");
            case Request.Propose(var _, Command.Advance _, var _) ->
                Optional.of("only the leader of a group skips revisions");
            case Request.Compare _ -> admit(from, Action.read("compare", "the replicas of group " + group), ADMINISTER);
            case Request.MoveLeader(NodeId node) ->
                admit(from, Action.change("hand", "group " + group + " of coordination to node " + node), ADMINISTER);
            case Request.Reload(NodeId node) ->
                admit(from, Action.change("reload", "group " + group + " of coordination on node " + node), ADMINISTER);
            case Request.Propose(var _, Command.Revoke(String lock, var _), var _) ->
                admit(from, Action.change("release", "the lock '" + lock + "' by force"), ADMINISTER);
            case Request.Propose(var _, Command command, var _) -> denialOfWrite(from, command);
            case Request.RenewAll(List<Command.Claim> claims) ->
                claims.stream()
                        .map(claim -> Spaces.ofLock(claim.lock()))
                        .distinct()
                        .flatMap(space -> denialOfUse(from, SpaceUse.WRITE, space).stream())
                        .findFirst();
            case Request.Read(Query.Turn turn, var _) -> denialOfUse(from, SpaceUse.WRITE, turn.space());
            case Request.Read(Query query, var _) -> denialOfRead(from, query);
        };
    }

    private Optional<String> denialOfWrite(PeerInfo from, Command command) {
        String space = command.space();
        if (from.hello().runsCalls()) {
            return Optional.empty();
        } else if (space.equals(Spaces.SYSTEM) && command instanceof Command.Transaction(List<Write> writes)) {
            List<String> keys = writes.stream().map(Write::key).limit(10).toList();
            return admit(from, Action.change("write", "the registers " + keys + " of coordination itself"), ADMINISTER);
        }
        Action action;
        if (command instanceof Command.Transaction(List<Write> writes)
                && writes.getFirst().key().equals(Backups.MARK)) {
            action = Action.change("restore", "the space " + space);
        } else if (space.equals(PlanRegisters.SPACE) && PlanRegisters.changesPlans(command)) {
            action = Action.change("write", "the registers of plans");
        } else {
            return denialOfUse(from, SpaceUse.WRITE, space);
        }
        action = action.needs(need(SpaceUse.WRITE.basicRightTo(space)));
        if (space.equals(PlanRegisters.SPACE)) {
            action = action.needs(
                    PlanRegisters.evadesOwners(command)
                            ? ADMINISTER_PLANS
                            : Need.toActAsNode(SpaceUse.WRITE.rightToAllPlans().function()));
        }
        return gate.admit(List.of(from.identity()), action);
    }

    private Optional<String> denialOfRead(PeerInfo from, Query query) {
        boolean isForWatch = query.equals(PlanRegisters.PROBE_OF_WATCH);
        if ((isForWatch || query.equals(PlanRegisters.PROBE)) && !from.hello().runsCalls()) {
            return allows(from, READ_PLANS)
                            && allows(from, isForWatch ? SEE_ALL_PLANS.formerly(Need.NOTHING) : SEE_ALL_PLANS)
                    ? Optional.empty()
                    : Optional.of(from.identity() + " may not read the registers of all plans");
        }
        return denialOfUse(from, SpaceUse.READ, query.space());
    }

    private Optional<String> denialOfUse(PeerInfo from, SpaceUse use, String space) {
        if (from.hello().runsCalls()) {
            return Optional.empty();
        }
        Action action = Action.read(use.verb(), "the space " + space).needs(need(use.basicRightTo(space)));
        return gate.admit(
                List.of(from.identity()), space.equals(PlanRegisters.SPACE) ? action.needs(USE_ALL_PLANS) : action);
    }

    private Optional<String> admit(PeerInfo from, Action action, Need ofClients) {
        return gate.admit(List.of(from.identity()), from.hello().runsCalls() ? action : action.needs(ofClients));
    }

    private static Need need(SpaceUse.Right right) {
        return Need.of(right.permission(), right.function());
    }

    private boolean allows(PeerInfo from, Need need) {
        return gate.allows(List.of(from.identity()), Action.read("use", "plans").needs(need));
    }

    /// The request as it is carried out. Only those who administer plans may put back their owners, as a restore does.
    Request withOwners(PeerInfo from, Request request) {
        if (request instanceof Request.ToGroup(int group, Request.Propose propose)
                && !from.hello().runsCalls()
                && propose.command() instanceof Command.Transaction transaction
                && transaction.space().equals(PlanRegisters.SPACE)
                && (PlanRegisters.submitsPlan(transaction) || !allows(from, ADMINISTER_PLANS))) {
            Command named = PlanRegisters.naming(from.identity(), transaction);
            return new Request.ToGroup(group, new Request.Propose(propose.origin(), named, propose.votes()));
        }
        return request;
    }
}
