package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.net.Charter;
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
/// [Steward].
public final class ClusterServer implements Server {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final Duration HURRIED = Duration.ofMillis(100);
    private static final Duration CALM = Duration.ofMillis(500);

    /// Reports grow with the number of groups, so a member with many asks for them less often.
    private static final Duration CALM_PER_GROUP = Duration.ofMillis(80);

    /// A wait is logged once it has lasted this long.
    private static final long SILENT_NANOS = Duration.ofSeconds(3).toNanos();

    private final CoordinationSettings settings;
    private final ServiceMetrics metrics;
    private final NodeId self;
    private final String address;
    private final Replicas replicas;
    private final Roster roster;
    private final Steward steward;
    private final Founding founding;
    private final AtomicLong peerChanges = new AtomicLong();
    private final Set<Thread> repeating = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("hypha-coordination-", 1).factory());
    private volatile Optional<Charter> draft = Optional.empty();
    private volatile String waiting = "";

    /// Whether at least half of the members have another charter. Two clusters must not both grant locks.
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
            folder.content().charter().ifPresent(this::checkGroups);
            engine =
                    new NodeContext(folder.content().member(), folder.engineFolder(), settings, exchange).startEngine();
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
        address = engine.address();
        replicas = new Replicas(folder, engine, exchange);
        roster = new Roster(directory, node.runtime(), engine);
        steward = new Steward(settings, replicas, roster);
        founding = new Founding(replicas.member(), settings.members(), settings.expected(), this::draftFor);
    }

    private void checkGroups(Charter charter) {
        if (charter.groups().size() != settings.number("groups")) {
            throw new IllegalArgumentException("HYP-CONF-004 coordination.groups is " + settings.number("groups")
                    + ", but the cluster was founded with " + charter.groups().size()
                    + ", and the number cannot change; set it to that");
        }
    }

    private Charter draftFor(List<String> founders) {
        GroupPlacement placement =
                new GroupPlacement(settings.number("replicas"), roster.zones(founders), Set.of(), Set.of());
        return new Charter(
                new SecureRandom().nextLong(),
                founders,
                IntStream.range(0, settings.number("groups"))
                        .mapToObj(placement::target)
                        .toList());
    }

    @Override
    public void start(Coordination coordination) {
        GroupMetrics.register(metrics, replicas, roster);
        threads.execute(() -> repeat(this::follow));
        threads.execute(() -> repeat(() -> steward.round(coordination)));
    }

    /// Repeats a round, sooner if it returns true.
    private void repeat(Callable<Boolean> round) {
        String failure = "";
        Duration calm = Collections.max(List.of(CALM, CALM_PER_GROUP.multipliedBy(settings.number("groups"))));
        repeating.add(Thread.currentThread());
        while (!threads.isShutdown()) {
            boolean hurried = false;
            long seen = peerChanges.get();
            try {
                hurried = round.call();
                failure = "";
            } catch (InterruptedException | CoordinationException e) {
                LOG.debug("a round of coordination on node {} has ended early", self, e);
            } catch (Exception e) {
                if (!failure.equals(e.toString()) && !threads.isShutdown()) {
                    LOG.error("coordination on node {} keeps trying: {}", self, e.toString());
                }
                failure = e.toString();
            }
            if (!hurried && seen == peerChanges.get()) {
                LockSupport.parkNanos(calm.minus(HURRIED).toNanos());
            }
            LockSupport.parkNanos(HURRIED.toNanos());
        }
    }

    @Override
    public void peersChanged() {
        peerChanges.incrementAndGet();
        repeating.forEach(LockSupport::unpark);
    }

    private boolean follow() throws InterruptedException {
        replicas.charter().ifPresent(replicas::openAll);
        boolean complete = roster.refresh();
        if (replicas.charter().isEmpty()) {
            found(complete);
        }
        waiting = replicas.charter().map(this::strangers).orElseGet(founding::waiting);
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
        return replicas.charter().isEmpty() || (!trouble.isEmpty() && now - troubleAt < SILENT_NANOS);
    }

    private void found(boolean complete) {
        List<Reply.Candidacy> others = roster.reports().stream()
                .map(Reply.Report::candidacy)
                .filter(other -> !other.member().equals(replicas.member()))
                .toList();
        Optional<Charter> agreed = founding.on(others, complete, System.nanoTime());
        draft = founding.draft();
        agreed.ifPresent(charter -> {
            checkGroups(charter);
            replicas.adopt(charter);
            replicas.openAll(charter);
            LOG.info(
                    "node {} {} coordination as member {}",
                    self,
                    charter.founders().contains(replicas.member()) ? "has founded" : "joins",
                    replicas.member());
        });
    }

    private String strangers(Charter own) {
        List<NodeId> strangers = roster.reports().stream()
                .filter(report -> report.candidacy()
                        .charter()
                        .filter(other -> other.id() != own.id())
                        .isPresent())
                .map(report -> EngineContext.nodeOf(report.member()))
                .sorted()
                .toList();
        outvoted = !strangers.isEmpty() && strangers.size() >= roster.live(own).size();
        return strangers.isEmpty()
                ? ""
                : "HYP-COORD-007 the folders of node " + self + " and " + strangers
                        + " belong to different clusters; stop the nodes of the wrong one, and move their folders away";
    }

    private String leaderless() {
        for (HostedGroup hosted : replicas.open().values()) {
            GroupState state = hosted.group().state();
            if (state.leadership().leader().isEmpty() && state.members().contains(replicas.member())) {
                List<String> answering =
                        roster.reports().stream().map(Reply.Report::member).toList();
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
            return obey(group, hosted, order);
        } else if (outvoted) {
            return CompletableFuture.completedFuture(Reply.failed(waiting));
        } else if (hosted == null || !belongsTo(group, action)) {
            return CompletableFuture.completedFuture(Reply.failed("node " + self + " has no replica of the group"));
        } else if (!(action instanceof Request.Propose)) {
            return hosted.handle(action);
        }
        long begun = System.nanoTime();
        return hosted.handle(action).whenComplete((reply, _) -> {
            if (reply instanceof Reply.Decided) {
                metrics.record("hypha.coordination.commit.duration", (System.nanoTime() - begun) / 1e9);
            }
        });
    }

    private boolean belongsTo(int group, Request.Action action) {
        return !(action instanceof Request.Propose propose)
                || Spaces.groupOf(
                                propose.command().space(),
                                replicas.charter().orElseThrow().groups().size())
                        == group;
    }

    private CompletableFuture<Reply> obey(int group, @Nullable HostedGroup hosted, Request.Order order) {
        if (!order.member().equals(replicas.member()) || threads.isShutdown()) {
            return CompletableFuture.completedFuture(
                    Reply.failed("node " + self + " is no longer member " + order.member()));
        } else if (order.verb() != Request.Verb.TERM) {
            return CompletableFuture.supplyAsync(() -> replicas.obey(group, order), threads);
        }
        OptionalLong term =
                hosted == null ? OptionalLong.empty() : hosted.group().term();
        return CompletableFuture.completedFuture(
                term.isPresent() ? new Reply.Term(term.getAsLong()) : Reply.failed("the replica does not run"));
    }

    @Override
    public Reply.Report report() {
        Optional<Charter> charter = replicas.charter();
        return new Reply.Report(
                settings.algorithm(),
                address,
                new Reply.Candidacy(replicas.member(), charter, charter.isPresent() ? Optional.empty() : draft),
                waiting,
                replicas.reports());
    }

    @Override
    public Map<Integer, HostedGroup> groups() {
        return replicas.open();
    }

    @Override
    public void leave() {
        try {
            roster.refresh();
            Exchange.await(steward.resign());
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
