package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.server.MemberFolder.ReplicaOrigin;
import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.spi.internal.NodeLog;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Opens, creates and deletes the replicas of a member, and keeps its [MemberFolder] in step. Thread safe; the
/// methods that change something block for the disk.
final class Replicas implements AutoCloseable {
    /// Revision 0 asks a watch for a reset.
    static final long FIRST_REVISION = 1;

    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final String FILES_MISSING = "its files are missing";

    private final MemberFolder folder;
    private final ConsensusEngine engine;
    private final Exchange exchange;
    private final Map<Integer, HostedGroup> open = new ConcurrentSkipListMap<>();
    private final Set<Integer> missing = ConcurrentHashMap.newKeySet();
    private final LongAdder withdrawals = new LongAdder();
    private boolean closed;

    Replicas(MemberFolder folder, ConsensusEngine engine, Exchange exchange) {
        this.folder = folder;
        this.engine = engine;
        this.exchange = exchange;
    }

    String member() {
        return folder.content().member();
    }

    Optional<BootstrapConfig> bootstrap() {
        return folder.content().bootstrap();
    }

    Map<Integer, HostedGroup> open() {
        return Collections.unmodifiableMap(open);
    }

    long withdrawals() {
        return withdrawals.sum();
    }

    Map<Integer, Reply.ReplicaReport> reports() {
        Map<Integer, Reply.ReplicaReport> reports = new TreeMap<>();
        for (int number : folder.content().groups().keySet()) {
            @Nullable HostedGroup hosted = open.get(number);
            reports.put(
                    number,
                    hosted != null
                            ? hosted.report()
                            : new Reply.ReplicaReport(
                                    missing.contains(number)
                                            ? GroupState.stopped(GroupState.Health.WITHDRAWN, FILES_MISSING)
                                            : GroupState.stopped(GroupState.Health.FAILED, "it is not open yet"),
                                    Optional.empty()));
        }
        return reports;
    }

    synchronized void adopt(BootstrapConfig bootstrap) {
        if (!closed) {
            folder.update(
                    bootstrap,
                    origins -> IntStream.range(0, bootstrap.groups().size())
                            .filter(number -> bootstrap.groups().get(number).contains(member()))
                            .forEach(number -> origins.put(number, ReplicaOrigin.TO_FOUND)));
        }
    }

    /// Opens the replicas that the folder lists. One without files is not created again: it would vote without
    /// remembering what it had acknowledged.
    synchronized void openAll(BootstrapConfig bootstrap) {
        folder.content().groups().forEach((number, origin) -> {
            if (closed || open.containsKey(number) || missing.contains(number)) {
                return;
            }
            if (origin != ReplicaOrigin.TO_FOUND && !engine.isStored(number.toString())) {
                LOG.error(
                        "HYP-COORD-007 the replica of group {} withdraws: {}. It reloads from a majority of the others",
                        number,
                        FILES_MISSING);
                missing.add(number);
                withdrawals.increment();
            } else {
                openOne(
                        number,
                        origin == ReplicaOrigin.JOINED
                                ? Set.of()
                                : Set.copyOf(bootstrap.groups().get(number)));
            }
        });
        if (!closed) {
            folder.update(
                    bootstrap,
                    origins -> origins.replaceAll(
                            (number, origin) -> origin == ReplicaOrigin.TO_FOUND && engine.isStored(number.toString())
                                    ? ReplicaOrigin.FOUNDED
                                    : origin));
        }
    }

    private void openOne(int number, Set<String> members) {
        GroupReplica replica = new GroupReplica(FIRST_REVISION);
        open.put(
                number,
                new HostedGroup(number, engine.open(Integer.toString(number), members, replica), replica, exchange));
    }

    /// Carries out a leader's order, unless the replica knows of a later change.
    synchronized Reply execute(int number, Request.Order order) {
        if (closed || bootstrap().isEmpty()) {
            return Reply.failed("node " + exchange.self() + " is not ready");
        }
        BootstrapConfig bootstrap = bootstrap().orElseThrow();
        openAll(bootstrap);
        @Nullable HostedGroup hosted = open.get(number);
        if (hosted != null && isOutdated(order, hosted.group().state())) {
            return Reply.failed("node " + exchange.self() + " knows of a later leader or change");
        }
        if (order.verb() == Request.Verb.WITHDRAW
                && hosted != null
                && hosted.report().state().health() == GroupState.Health.RUNNING) {
            LOG.error(
                    "HYP-COORD-008 the replica of group {} on node {} differs from the majority; it withdraws and reloads",
                    number,
                    exchange.self());
            hosted.withdraw("it differs from the majority");
            withdrawals.increment();
        } else if (order.verb() == Request.Verb.RELOAD && hosted != null) {
            LOG.info(
                    "the replica of group {} on node {} withdraws and reloads, as an operator has asked",
                    number,
                    exchange.self());
            hosted.withdraw("an operator has asked it to reload");
        } else if (order.verb() == Request.Verb.DROP) {
            // Until the folder no longer lists the group, it counts as missing, so that a failed deletion does not open
            // what is left of it.
            open.remove(number);
            missing.add(number);
            engine.delete(Integer.toString(number));
            folder.update(bootstrap, origins -> origins.remove(number));
            missing.remove(number);
        } else if (order.verb() == Request.Verb.HOST
                && !folder.content().groups().containsKey(number)) {
            folder.update(bootstrap, origins -> origins.put(number, ReplicaOrigin.JOINED));
            openOne(number, Set.of());
        }
        return Reply.DONE;
    }

    private static boolean isOutdated(Request.Order order, GroupState own) {
        return own.leadership().term() > order.term()
                || (own.leadership().term() == order.term() && own.log().membersIndex() > order.membersIndex());
    }

    @Override
    public synchronized void close() {
        closed = true;
        try (folder) {
            engine.close();
        }
    }
}
