package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Moves the leadership of a group, or makes a replica reload, on the group's leader. One order runs at a time, so that
/// each is checked against the effects of the one before.
final class OperatorOrders {
    private final MemberReports reports;
    private final Exchange exchange;

    OperatorOrders(MemberReports reports, Exchange exchange) {
        this.reports = reports;
        this.exchange = exchange;
    }

    static Reply refusal(String why) {
        return Reply.of(new Result.NotPossible("HYP-COORD-011 " + why + "; see 'hypha coordination status'"));
    }

    Reply moveLeader(HostedGroup hosted, NodeId node) {
        return run(hosted, node, (member, _) -> {
            if (node.equals(exchange.self())) {
                return Reply.DONE;
            } else if (!runs(member, hosted)) {
                return refusal("node " + node + " cannot lead group " + hosted.number()
                        + ", because its replica does not run");
            }
            return hosted.group()
                    .handOver(member)
                    .handle((_, failure) -> failure == null
                            ? Reply.DONE
                            : Reply.failed("node " + node + " has not taken the group over"))
                    .join();
        });
    }

    Reply reload(HostedGroup hosted, NodeId node) {
        return run(hosted, node, (member, state) -> {
            String cannot = "the replica of group " + hosted.number() + " on " + node + " cannot reload, because ";
            List<NodeId> stopped = state.members().stream()
                    .filter(each -> !runs(each, hosted))
                    .map(EngineContext::nodeOf)
                    .toList();
            if (state.members().size() == 1) {
                return refusal(cannot + "it is the only one");
            } else if (stopped.equals(List.of(node))
                    && health(member, hosted).equals(Optional.of(GroupState.Health.WITHDRAWN))) {
                return Reply.DONE;
            } else if (!stopped.isEmpty()) {
                return refusal(cannot + "the replicas on " + stopped + " do not run");
            } else if (exchange.formatOf(node).orElse(1) < 2) {
                return Reply.notUpgraded(List.of(node));
            }
            return hosted.order(Request.Verb.RELOAD, member, state).join();
        });
    }

    /// Carries out an order for the member of a node, with fresh reports of all members.
    private synchronized Reply run(HostedGroup hosted, NodeId node, BiFunction<String, GroupState, Reply> order) {
        try {
            reports.refresh();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reply.failed("node " + exchange.self() + " is closing");
        }
        GroupState state = hosted.group().state();
        if (hosted.group().leading().isEmpty()) {
            return hosted.redirect();
        }
        return state.members().stream()
                .filter(member -> EngineContext.nodeOf(member).equals(node))
                .findFirst()
                .map(member -> order.apply(member, state))
                .orElseGet(() -> refusal("node " + node + " has no replica of group " + hosted.number()
                        + ", whose members are "
                        + state.members().stream().map(EngineContext::nodeOf).toList()));
    }

    private boolean runs(String member, HostedGroup hosted) {
        return health(member, hosted).equals(Optional.of(GroupState.Health.RUNNING));
    }

    private Optional<GroupState.Health> health(String member, HostedGroup hosted) {
        return reports.all().stream()
                .filter(report -> report.member().equals(member))
                .flatMap(report -> Stream.ofNullable(report.replicas().get(hosted.number())))
                .map(replica -> replica.state().health())
                .findAny();
    }
}
