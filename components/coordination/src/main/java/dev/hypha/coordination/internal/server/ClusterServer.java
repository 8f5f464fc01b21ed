package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Directory;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.internal.NodeLog;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// One member of a replicated cluster. One thread follows the other members and founds the cluster; another runs the
/// [GroupRebalancer].
public final class ClusterServer implements Server {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration IDLE_PAUSE = Duration.ofMillis(500);

    /// Reports grow with the number of groups, so a member with many asks for them less often.
    private static final Duration IDLE_PAUSE_PER_GROUP = Duration.ofMillis(80);

    /// A wait is logged once it has lasted this long.
    private static final long SILENT_NANOS = Duration.ofSeconds(3).toNanos();

    private final CoordinationSettings settings;
    private final ServiceMetrics metrics;
    private final NodeId self;
    private final String address;
    private final Replicas replicas;
    private final MemberReports reports;
    private final GroupRebalancer rebalancer;
    private final OperatorOrders operatorOrders;
    private final Founding founding;
    private final CatchingUp catchingUp = new CatchingUp();
    private final AtomicLong peerChanges = new AtomicLong();
    private final Set<Thread> repeating = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("hypha-coordination-", 1).factory());
    private volatile Optional<BootstrapConfig> draft = Optional.empty();
    private volatile String waiting = "";
    private volatile boolean outvoted;
    private String logged = "";
    private String lastTrouble = "";
    private long troubleAt = System.nanoTime();

    /// Opens the folder, and starts the engine.
    public ClusterServer(NodeBridge node, Exchange exchange, Directory directory) {
        settings = new CoordinationSettings(node);
        metrics = node.metrics();
        self = exchange.self();
        MemberFolder folder = settings.folder()
                .map(path -> MemberFolder.open(path, self))
                .orElseGet(() -> MemberFolder.inMemory(self));
        ConsensusEngine engine;
        try {
            folder.content().bootstrap().ifPresent(this::checkGroups);
            engine =
                    new NodeContext(folder.content().member(), folder.engineFolder(), settings, exchange).startEngine();
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
        address = engine.address();
        replicas = new Replicas(folder, engine, exchange);
        reports = new MemberReports(directory, node.runtime(), engine::locate);
        rebalancer = new GroupRebalancer(settings, replicas, reports);
        operatorOrders = new OperatorOrders(reports, exchange);
        founding = new Founding(replicas.member(), settings.members(), settings.expected(), this::draftFor);
    }

    private void checkGroups(BootstrapConfig bootstrap) {
        if (bootstrap.groups().size() != settings.number("groups")) {
            throw new IllegalArgumentException("HYP-CONF-004 coordination.groups is " + settings.number("groups")
                    + ", but the cluster was founded with " + bootstrap.groups().size()
                    + ", and the number cannot change; set it to that");
        }
    }

    private BootstrapConfig draftFor(List<String> founders) {
        GroupPlacement placement =
                new GroupPlacement(settings.number("replicas"), reports.zones(founders), Set.of(), Set.of());
        return new BootstrapConfig(
                new SecureRandom().nextLong(),
                founders,
                IntStream.range(0, settings.number("groups"))
                        .mapToObj(placement::target)
                        .toList());
    }

    @Override
    public void start(Coordination coordination) {
        GroupMetrics.register(metrics, replicas.open(), replicas::withdrawals, reports);
        metrics.provide("hypha.coordination.starting", () -> catchingUp.isDone() ? 0 : 1);
        threads.execute(() -> repeat(this::follow));
        threads.execute(() -> repeat(() -> rebalancer.round(coordination)));
    }

    /// Repeats a round, sooner if it returns true.
    private void repeat(Callable<Boolean> round) {
        String failure = "";
        Duration idlePause =
                Collections.max(List.of(IDLE_PAUSE, IDLE_PAUSE_PER_GROUP.multipliedBy(settings.number("groups"))));
        repeating.add(Thread.currentThread());
        while (!threads.isShutdown()) {
            boolean isBusy = false;
            long seen = peerChanges.get();
            try {
                isBusy = round.call();
                failure = "";
            } catch (InterruptedException | CoordinationException e) {
                LOG.debug("a round of coordination on node {} has ended early", self, e);
            } catch (Exception e) {
                if (!failure.equals(e.toString()) && !threads.isShutdown()) {
                    LOG.error("coordination on node {} keeps trying: {}", self, e.toString());
                }
                failure = e.toString();
            }
            if (!isBusy && seen == peerChanges.get()) {
                LockSupport.parkNanos(idlePause.minus(PAUSE_MIN).toNanos());
            }
            LockSupport.parkNanos(PAUSE_MIN.toNanos());
        }
    }

    @Override
    public void peersChanged() {
        peerChanges.incrementAndGet();
        repeating.forEach(LockSupport::unpark);
    }

    private boolean follow() throws InterruptedException {
        replicas.bootstrap().ifPresent(replicas::openAll);
        boolean complete = reports.refresh();
        if (replicas.bootstrap().isEmpty()) {
            found(complete);
        }
        if (!catchingUp.isDone()) {
            replicas.bootstrap().ifPresent(this::checkCaughtUp);
        }
        waiting = replicas.bootstrap().map(this::checkForOtherClusters).orElseGet(founding::waiting);
        String trouble = waiting.isEmpty() ? leaderless() : waiting;
        long now = System.nanoTime();
        if (!trouble.equals(lastTrouble)) {
            lastTrouble = trouble;
            troubleAt = now;
        }
        if (trouble.isEmpty()) {
            if (!logged.isEmpty()) {
                LOG.info("coordination on node {} is available", self);
            }
            logged = "";
        } else if (now - troubleAt > SILENT_NANOS && !trouble.equals(logged)) {
            LOG.warn("coordination: {}", trouble);
            logged = trouble;
        }
        boolean isAlone = complete && reports.all().size() == 1; // a new connection ends the pause
        return replicas.bootstrap().isEmpty() || (!trouble.isEmpty() && !isAlone && now - troubleAt < SILENT_NANOS);
    }

    private void checkCaughtUp(BootstrapConfig bootstrap) {
        Map<String, Map<Integer, GroupState>> reported = new HashMap<>();
        reports.live(bootstrap).forEach((member, report) -> reported.put(member, statesOf(report.replicas())));
        catchingUp.on(statesOf(replicas.reports()), reported);
    }

    private static Map<Integer, GroupState> statesOf(Map<Integer, Reply.ReplicaReport> replicas) {
        Map<Integer, GroupState> states = new HashMap<>();
        replicas.forEach((group, report) -> states.put(group, report.state()));
        return states;
    }

    private void found(boolean complete) {
        List<Reply.Candidacy> others = reports.all().stream()
                .map(Reply.Report::candidacy)
                .filter(other -> !other.member().equals(replicas.member()))
                .toList();
        Optional<BootstrapConfig> agreed = founding.on(others, complete, System.nanoTime());
        draft = founding.draft();
        agreed.ifPresent(bootstrap -> {
            checkGroups(bootstrap);
            replicas.adopt(bootstrap);
            replicas.openAll(bootstrap);
            LOG.info(
                    "node {} {} coordination as member {}",
                    self,
                    bootstrap.founders().contains(replicas.member()) ? "has founded" : "joins",
                    replicas.member());
        });
    }

    private String checkForOtherClusters(BootstrapConfig own) {
        List<NodeId> foreign = reports.foreign(own);
        outvoted = reports.outvote(own);
        return foreign.isEmpty()
                ? ""
                : "HYP-COORD-007 the folders of node " + self + " and " + foreign
                        + " belong to different clusters; stop the nodes of the wrong one, and move their folders away";
    }

    private String leaderless() {
        for (HostedGroup hosted : replicas.open().values()) {
            GroupState state = hosted.group().state();
            if (state.leadership().leader().isEmpty() && state.members().contains(replicas.member())) {
                List<String> answering =
                        reports.all().stream().map(Reply.Report::member).toList();
                List<NodeId> absent = state.members().stream()
                        .filter(member -> !answering.contains(member))
                        .map(EngineContext::nodeOf)
                        .toList();
                return "node " + self + " waits for a majority of the "
                        + state.members().size() + " members of group " + hosted.number() + "; "
                        + (absent.isEmpty()
                                ? "all of them run, so check that they can reach " + address + " (coordination.listen)"
                                : "it misses " + absent);
            }
        }
        return "";
    }

    @Override
    public CompletableFuture<Reply> handle(int group, Request.Action action) {
        @Nullable HostedGroup hosted = replicas.open().get(group);
        if (action instanceof Request.Order order) {
            return execute(group, hosted, order);
        } else if (outvoted) {
            return CompletableFuture.completedFuture(Reply.failed(waiting));
        } else if (hosted == null || !belongsTo(group, action) || threads.isShutdown()) {
            return CompletableFuture.completedFuture(Reply.failed("node " + self + " has no replica of the group"));
        } else if (action instanceof Request.MoveLeader(NodeId node)) {
            return CompletableFuture.supplyAsync(() -> operatorOrders.moveLeader(hosted, node), threads);
        } else if (action instanceof Request.Reload(NodeId node)) {
            return CompletableFuture.supplyAsync(() -> operatorOrders.reload(hosted, node), threads);
        } else if (!(action instanceof Request.Propose)) {
            return hosted.handle(action);
        }
        long begun = System.nanoTime();
        return hosted.handle(action).whenComplete((reply, _) -> GroupMetrics.recordCommit(metrics, reply, begun));
    }

    private boolean belongsTo(int group, Request.Action action) {
        return !(action instanceof Request.Propose propose)
                || Spaces.groupOf(
                                propose.command().space(),
                                replicas.bootstrap().orElseThrow().groups().size())
                        == group;
    }

    private CompletableFuture<Reply> execute(int group, @Nullable HostedGroup hosted, Request.Order order) {
        if (!order.member().equals(replicas.member()) || threads.isShutdown()) {
            return CompletableFuture.completedFuture(
                    Reply.failed("node " + self + " is no longer member " + order.member()));
        } else if (order.verb() != Request.Verb.TERM) {
            return CompletableFuture.supplyAsync(() -> replicas.execute(group, order), threads);
        }
        OptionalLong term =
                hosted == null ? OptionalLong.empty() : hosted.group().term();
        return CompletableFuture.completedFuture(
                term.isPresent() ? new Reply.Term(term.getAsLong()) : Reply.failed("the replica does not run"));
    }

    @Override
    public Reply.Report report() {
        Optional<BootstrapConfig> bootstrap = replicas.bootstrap();
        return new Reply.Report(
                settings.algorithm(),
                address,
                new Reply.Candidacy(replicas.member(), bootstrap, bootstrap.isPresent() ? Optional.empty() : draft),
                waiting,
                replicas.reports());
    }

    @Override
    public Map<Integer, HostedGroup> groups() {
        return replicas.open();
    }

    @Override
    public void leave() {
        HostedGroup.writeTime(replicas.open().values());
        try {
            reports.refresh();
            Exchange.await(rebalancer.handOverAll());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        try {
            replicas.close();
        } finally {
            threads.shutdownNow(); // not earlier: an interrupt closes the files that a thread is writing
        }
    }
}
