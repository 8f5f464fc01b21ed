package dev.hypha.coordination.internal.server;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Directory;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.spi.EngineContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// The latest report of each member, including this one. Thread safe.
final class MemberReports {
    private final Directory directory;
    private final DistributedRuntime runtime;
    private final BiConsumer<String, String> addresses;
    private final Map<NodeId, Reply.Report> reports = new ConcurrentHashMap<>();
    private final Map<String, Long> missedSince = new ConcurrentHashMap<>();

    /// Creates it without reports.
    ///
    /// @param addresses gets each member with the address of its engine
    MemberReports(Directory directory, DistributedRuntime runtime, BiConsumer<String, String> addresses) {
        this.directory = directory;
        this.runtime = runtime;
        this.addresses = addresses;
    }

    /// Asks all members, including this one, and passes their addresses on. Returns whether all
    /// connected nodes have answered.
    boolean refresh() throws InterruptedException {
        Map<NodeId, CompletableFuture<Reply>> asked = directory.survey();
        reports.keySet().retainAll(asked.keySet());
        List<CompletableFuture<Boolean>> answers = new ArrayList<>();
        asked.forEach((node, reply) -> answers.add(reply.thenApply(answer -> note(node, answer))));
        Exchange.await(Exchange.all(answers));
        return answers.stream().allMatch(CompletableFuture::join);
    }

    private boolean note(NodeId node, Reply reply) {
        if (reply instanceof Reply.Report report
                && EngineContext.nodeOf(report.member()).equals(node)) {
            reports.put(node, report);
            missedSince.remove(report.member());
            addresses.accept(report.member(), report.address());
            return true;
        }
        reports.remove(node);
        return reply instanceof Reply.NoServer;
    }

    List<Reply.Report> all() {
        return List.copyOf(reports.values());
    }

    /// The members that answer and have this bootstrap config.
    Map<String, Reply.Report> live(BootstrapConfig bootstrap) {
        return all().stream()
                .filter(report -> report.candidacy()
                        .bootstrap()
                        .filter(own -> own.id() == bootstrap.id())
                        .isPresent())
                .collect(Collectors.toMap(Reply.Report::member, report -> report));
    }

    /// The nodes that answer and have another bootstrap config.
    List<NodeId> foreign(BootstrapConfig own) {
        return all().stream()
                .filter(report -> report.candidacy()
                        .bootstrap()
                        .filter(other -> other.id() != own.id())
                        .isPresent())
                .map(report -> EngineContext.nodeOf(report.member()))
                .sorted()
                .toList();
    }

    /// Whether at least half of the members have another bootstrap config. Two states must not both grant locks.
    boolean outvote(BootstrapConfig own) {
        int others = foreign(own).size();
        return others > 0 && others >= live(own).size();
    }

    /// The time since a member was first missed.
    Duration absence(String member) {
        return Duration.ofNanos(System.nanoTime() - missedSince.computeIfAbsent(member, _ -> System.nanoTime()));
    }

    Map<String, String> zones(Collection<String> members) {
        Map<NodeId, String> byNode = new HashMap<>();
        runtime.nodes()
                .forEach(node -> byNode.put(
                        node.id(),
                        node.labels().getOrDefault("region", "") + "/"
                                + node.zone().orElse("")));
        return members.stream()
                .collect(Collectors.toMap(
                        member -> member, member -> byNode.getOrDefault(EngineContext.nodeOf(member), "/")));
    }
}
