package dev.hypha.coordination.internal.client;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.coordination.Topology;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.GroupState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Puts the reports of the members together.
final class Topologies {
    private static final Result.Digested NO_DIGEST = new Result.Digested(0, "");

    private Topologies() {}

    static Topology of(List<NodeInfo> nodes, Collection<Reply.Report> reports) {
        Map<String, Reply.Report> byMember = new TreeMap<>();
        reports.forEach(report -> byMember.put(report.member(), report));
        Set<String> problems = new LinkedHashSet<>();
        reports.stream()
                .map(Reply.Report::waiting)
                .filter(text -> !text.isEmpty())
                .forEach(problems::add);
        int count = reports.stream()
                .flatMap(report -> report.candidacy().bootstrap().stream())
                .mapToInt(bootstrap -> bootstrap.groups().size())
                .max()
                .orElse(0);
        List<Topology.GroupInfo> groups = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            groups.add(group(number, byMember, problems));
        }
        String algorithm =
                reports.stream().map(Reply.Report::algorithm).findFirst().orElse("none");
        return new Topology(algorithm, nodes, List.copyOf(groups), List.copyOf(problems));
    }

    private static Topology.GroupInfo group(int number, Map<String, Reply.Report> reports, Set<String> problems) {
        Map<String, Reply.ReplicaReport> replicas = new TreeMap<>();
        reports.forEach((member, report) ->
                Optional.ofNullable(report.replicas().get(number)).ifPresent(it -> replicas.put(member, it)));
        GroupState newest = replicas.values().stream()
                .map(Reply.ReplicaReport::state)
                .max(Comparator.comparingLong(
                                (GroupState state) -> state.leadership().term())
                        .thenComparingLong(state -> state.log().committed())
                        .thenComparingLong(state -> state.log().membersIndex()))
                .orElseGet(() -> GroupState.stopped(GroupState.Health.FAILED, ""));
        long term = newest.leadership().term();
        Optional<String> leader = replicas.entrySet().stream()
                .filter(each -> each.getValue().state().leadership().term() == term
                        && each.getValue().state().leadership().leader().equals(Optional.of(each.getKey())))
                .map(Map.Entry::getKey)
                .findFirst();
        List<Topology.ReplicaInfo> infos = new ArrayList<>();
        for (String member : newest.members().isEmpty() ? replicas.keySet() : newest.members()) {
            NodeId node = EngineContext.nodeOf(member);
            Reply.@Nullable ReplicaReport report = replicas.get(member);
            if (report == null) {
                boolean wiped = !reports.containsKey(member)
                        && reports.keySet().stream().map(EngineContext::nodeOf).anyMatch(node::equals);
                problems.add(
                        wiped
                                ? "node " + node
                                        + " has lost its folder; it votes again after a majority of the others has added it"
                                : "member " + node + " does not answer");
                infos.add(unreachable(node, member));
                continue;
            }
            GroupState state = report.state();
            String role = leader.equals(Optional.of(member)) ? "leader" : "follower";
            if (state.health() != GroupState.Health.RUNNING) {
                role = state.health().name().toLowerCase(Locale.ROOT);
                problems.add(
                        "the replica of group " + number + " on " + node + " has " + role + ": " + state.trouble());
            }
            Result.Digested digest = report.digest().orElse(NO_DIGEST);
            infos.add(new Topology.ReplicaInfo(
                    node,
                    member,
                    role,
                    state.log().applied(),
                    Math.max(0, newest.log().committed() - state.log().applied()),
                    state.log().bytes(),
                    digest.index(),
                    digest.digest()));
        }
        if (leader.isEmpty()
                && reports.values().stream()
                        .flatMap(report -> report.candidacy().bootstrap().stream())
                        .anyMatch(BootstrapConfig::usesSharedStore)) {
            problems.add("group " + number + " has no leader; it needs a node that reaches the store");
        } else if (leader.isEmpty()) {
            problems.add("group " + number + " has no leader; it needs a majority of "
                    + (infos.isEmpty()
                            ? "its members"
                            : infos.stream().map(Topology.ReplicaInfo::node).toList()));
        }
        return new Topology.GroupInfo(number, leader.map(EngineContext::nodeOf), term, List.copyOf(infos));
    }

    private static Topology.ReplicaInfo unreachable(NodeId node, String member) {
        return new Topology.ReplicaInfo(node, member, "unreachable", 0, 0, 0, NO_DIGEST.index(), NO_DIGEST.digest());
    }

    /// What a watch compares: a topology without the numbers that change with each write.
    static List<?> outline(Topology topology) {
        return List.of(
                topology.nodes(),
                topology.problems(),
                topology.groups().stream()
                        .map(group -> group.replicas().stream()
                                .map(replica -> replica.member() + " " + replica.role())
                                .toList())
                        .toList());
    }
}
