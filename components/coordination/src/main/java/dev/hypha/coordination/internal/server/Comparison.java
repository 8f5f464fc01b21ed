package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.ConsistencyReport.GroupCheck;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;

/// Compares the replicas of a group, on its leader. A log entry makes all of them compute a digest at the same index.
final class Comparison {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// How often a member that has not reached the entry is asked. Each question waits for a second.
    private static final int TRIES = 4;

    private final HostedGroup hosted;
    private final Exchange exchange;
    private volatile long begunAt = System.nanoTime();
    private volatile boolean failed;

    Comparison(HostedGroup hosted, Exchange exchange) {
        this.hosted = hosted;
        this.exchange = exchange;
    }

    boolean isDue(Duration period) {
        return System.nanoTime() - begunAt >= period.toNanos();
    }

    /// Whether the last comparison found a problem.
    boolean hasFailed() {
        return failed;
    }

    CompletableFuture<Reply> run() {
        begunAt = System.nanoTime();
        long id = ThreadLocalRandom.current().nextLong();
        return hosted.propose(new Command.Digest(id))
                .thenCompose(reply -> reply instanceof Reply.Decided decided
                        ? collect(id, decided.index())
                        : CompletableFuture.completedFuture(reply));
    }

    private CompletableFuture<Reply> collect(long id, long index) {
        GroupState state = hosted.group().state();
        Map<NodeId, CompletableFuture<Reply>> asked = new TreeMap<>();
        state.members().stream().map(EngineContext::nodeOf).forEach(node -> asked.put(node, ask(node, id, TRIES)));
        return Exchange.all(asked.values()).thenApply(_ -> {
            Map<NodeId, Reply> replies = new TreeMap<>();
            asked.forEach((node, reply) -> replies.put(node, reply.join()));
            GroupCheck check = compare(hosted.number(), index, replies);
            if (!check.problems().isEmpty() && (!failed || !check.diverged().isEmpty())) {
                LOG.warn("HYP-COORD-008 {}", String.join("; ", check.problems()));
            }
            failed = !check.problems().isEmpty();
            for (String member : state.members()) {
                if (check.diverged().contains(EngineContext.nodeOf(member))) {
                    var unusedReply = hosted.order(Request.Verb.WITHDRAW, member, state);
                }
            }
            return new Reply.Compared(check);
        });
    }

    private CompletableFuture<Reply> ask(NodeId node, long id, int tries) {
        Request request =
                new Request.ToGroup(hosted.number(), new Request.Read(new Query.DigestOf(id), Reads.LINEARIZABLE));
        return exchange.ask(node, request, TIMEOUT)
                .thenCompose(reply -> tries > 1 && reply.equals(Reply.of(Result.NOT_YET))
                        ? ask(node, id, tries - 1)
                        : CompletableFuture.completedFuture(reply));
    }

    static GroupCheck compare(int group, long index, Map<NodeId, Reply> replies) {
        Map<NodeId, String> digests = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        String where = " of group " + group + " at index " + index;
        replies.forEach((node, reply) -> {
            if (reply instanceof Reply.Decided(Result.Digested digested, var _, var _)) {
                digests.put(node, digested.digest());
            } else {
                problems.add("node " + node + " could not compute the digest" + where + ": "
                        + (reply instanceof Reply.Retry retry ? retry.why() : "it has not applied that entry"));
            }
        });
        Optional<String> agreed = digests.values().stream()
                .filter(each -> 2 * Collections.frequency(digests.values(), each) > replies.size())
                .findAny();
        List<NodeId> diverged = digests.keySet().stream()
                .filter(node -> agreed.isPresent() && !agreed.get().equals(digests.get(node)))
                .toList();
        diverged.forEach(node -> problems.add(
                "the replica on " + node + " differs from the majority" + where + "; it withdraws and reloads"));
        if (agreed.isEmpty() && Set.copyOf(digests.values()).size() > 1) {
            problems.add("the replicas " + digests.keySet() + where + " differ, and no majority agrees; none reloads");
        }
        return new GroupCheck(group, index, digests, diverged, problems);
    }
}
