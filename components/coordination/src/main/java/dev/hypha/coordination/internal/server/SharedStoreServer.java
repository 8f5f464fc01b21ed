package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.log.LogFormat;
import dev.hypha.coordination.internal.log.LogGroup;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Directory;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.Services;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// A node whose groups have their logs in a [SharedStore]. It has a replica of every group, in memory, and is a new
/// member after each start. So no cluster is founded, and no group moves.
public final class SharedStoreServer implements Server {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /// A trouble is logged once it has lasted this long.
    private static final long SILENT_NANOS = Duration.ofSeconds(3).toNanos();

    /// The log of a group has the entries of up to two snapshots, and the store needs room for the states too.
    private static final int CAPACITY_PER_SNAPSHOT = 8;

    private final CoordinationSettings settings;
    private final Exchange exchange;
    private final SharedStore store;
    private final String member;
    private final long snapshotBytesMax;
    private final MemberReports reports;
    private final OperatorOrders operatorOrders;
    private final LogGroup.Settings shared;
    private final UnreachedLeaders unreachedLeaders;
    private final Map<Integer, StoreClock> clocks = new ConcurrentHashMap<>();
    private final LongAdder reloads = new LongAdder();
    private final Map<Integer, LogGroup<Entry, Result>> logs = new ConcurrentHashMap<>();
    private final Map<Integer, HostedGroup> groups = new ConcurrentSkipListMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("hypha-coordination-", 1).factory());
    private volatile Optional<BootstrapConfig> bootstrap = Optional.empty();
    private volatile String waiting;
    private volatile boolean isOutvoted;
    private String logged = "";
    private long wellAt = System.nanoTime();

    private SharedStoreServer(SharedStore.Provider provider, NodeBridge node, Exchange exchange, Directory directory) {
        this.settings = new CoordinationSettings(node);
        this.exchange = exchange;
        this.store = provider.open(new StoreAccess(settings.algorithm(), settings.ofEngine()));
        this.member = exchange.self() + "~" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        this.reports = new MemberReports(directory, node.runtime(), (_, _) -> {});
        this.operatorOrders = new OperatorOrders(reports, exchange);
        this.shared = new LogGroup.Settings(
                member,
                settings.duration("election-timeout"),
                settings.number("batch-size"),
                this::snapshotBytes,
                this::members);
        this.unreachedLeaders = new UnreachedLeaders(store, shared, settings.lacksNetwork(), logs);
        this.snapshotBytesMax = settings.number("snapshot-bytes");
        this.waiting = "node " + exchange.self() + " waits for " + settings.algorithm();
    }

    /// Creates the server, if the node's algorithm is that of a shared store.
    public static Optional<Server> of(NodeBridge node, Exchange exchange, Directory directory) {
        return Services.load(SharedStore.Provider.class).stream()
                .filter(provider -> provider.algorithm().equals(new CoordinationSettings(node).algorithm()))
                .findFirst()
                .map(provider -> new SharedStoreServer(provider, node, exchange, directory));
    }

    @Override
    public void start(Coordination coordination) {
        GroupMetrics.register(settings.node().metrics(), groups, reloads::sum, reports);
        threads.execute(ErrorGuard.restarting("a round of coordination", this::run));
    }

    private void run() {
        try {
            while (!threads.isShutdown()) {
                if (bootstrap.isEmpty()) {
                    open();
                }
                reports.refresh();
                bootstrap.ifPresent(this::checkOthers);
                groups.values().forEach(this::keepUp);
                logTrouble();
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkOthers(BootstrapConfig own) {
        isOutvoted = reports.outvote(own); // first, so that whoever reads the reason gets no lock any more
        List<NodeId> foreign = reports.foreign(own);
        waiting = foreign.isEmpty()
                ? ""
                : "HYP-COORD-007 node " + exchange.self() + " and " + foreign
                        + " keep coordination in different places;"
                        + " give all the same algorithm, address and namespace";
        unreachedLeaders.look();
    }

    private void keepUp(HostedGroup hosted) {
        hosted.openTerm();
        hosted.group().leading().ifPresent(term -> {
            Objects.requireNonNull(clocks.get(hosted.number())).keepUp(term);
            if (hosted.comparison().isDue(settings.duration("check-period"))) {
                var unusedReply = hosted.comparison().run();
            }
        });
    }

    private long snapshotBytes() {
        return Math.min(
                snapshotBytesMax,
                store.capacity().orElse(Long.MAX_VALUE) / CAPACITY_PER_SNAPSHOT / Math.max(1, logs.size()));
    }

    private void open() {
        int count = settings.number("groups");
        String cluster = settings.cluster();
        try {
            var founding = LogFormat.Founding.of(store.found(
                    new LogFormat.Founding(new SecureRandom().nextLong(), count, Optional.of(cluster)).bytes()));
            if (!founding.cluster().orElse(cluster).equals(cluster)) {
                throw new IOException("HYP-COORD-017 the namespace belongs to the cluster '"
                        + founding.cluster().get()
                        + "', and this is '" + cluster + "'; set coordination." + settings.algorithm()
                        + ".namespace to another one");
            } else if (founding.groups() != count) {
                throw new IOException(
                        "HYP-CONF-004 coordination.groups is " + count + ", but the namespace was first used with "
                                + founding.groups() + ", and the number cannot change; set it to that");
            }
            openGroups(count);
            bootstrap =
                    Optional.of(new BootstrapConfig(founding.id(), List.of(), Collections.nCopies(count, List.of())));
            waiting = "";
        } catch (IOException e) {
            waiting = "node " + exchange.self() + " waits for its store: " + e.getMessage();
        }
    }

    private synchronized void openGroups(int count) {
        for (int number = 0; number < count && !threads.isShutdown(); number++) {
            GroupReplica replica = new GroupReplica(0);
            String name = Integer.toString(number);
            StoreClock clock = new StoreClock(store, number, replica);
            LogGroup<Entry, Result> log = new LogGroup<>(name, store.log(name), replica, shared, clock);
            clocks.put(number, clock);
            logs.put(number, log);
            groups.put(number, new HostedGroup(number, log, replica, exchange));
            log.start();
        }
    }

    private List<String> members() {
        return Stream.concat(Stream.of(member), bootstrap.stream().flatMap(own -> reports.live(own).keySet().stream()))
                .distinct()
                .sorted()
                .toList();
    }

    private void logTrouble() {
        String trouble = logs.values().stream()
                .map(log -> log.state().trouble())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse(waiting);
        if (trouble.isEmpty()) {
            if (!logged.isEmpty()) {
                LOG.info("coordination on node {} is available", exchange.self());
            }
            logged = "";
            wellAt = System.nanoTime();
        } else if (System.nanoTime() - wellAt > SILENT_NANOS
                && !withoutAddress(trouble).equals(withoutAddress(logged))) {
            LOG.warn("coordination: {}", trouble);
            logged = trouble;
        }
    }

    /// The members of a store are tried in turn, and have the same trouble.
    private static String withoutAddress(String trouble) {
        return trouble.replaceAll("\\S+://\\S+", "");
    }

    @Override
    public CompletableFuture<Reply> handle(int group, Request.Action action) {
        HostedGroup hosted = groups.get(group);
        if (hosted == null
                || threads.isShutdown()
                || (action instanceof Request.Propose propose
                        && Spaces.groupOf(propose.command().space(), settings.number("groups")) != group)) {
            return CompletableFuture.completedFuture(
                    Reply.failed("node " + exchange.self() + " has no replica of the group"));
        }
        if (isOutvoted) {
            return CompletableFuture.completedFuture(Reply.failed(waiting));
        }
        long begun = System.nanoTime();
        return switch (action) {
            case Request.Order order -> CompletableFuture.completedFuture(execute(group, order));
            case Request.MoveLeader(NodeId node) ->
                CompletableFuture.supplyAsync(() -> operatorOrders.moveLeader(hosted, node), threads);
            case Request.Reload(NodeId node) ->
                CompletableFuture.supplyAsync(() -> operatorOrders.reload(hosted, node), threads);
            case Request.Propose _ ->
                hosted.handle(action)
                        .whenComplete((reply, _) ->
                                GroupMetrics.recordCommit(settings.node().metrics(), reply, begun));
            default -> hosted.handle(action);
        };
    }

    private Reply execute(int group, Request.Order order) {
        if (!order.member().equals(member)
                || (order.verb() != Request.Verb.WITHDRAW && order.verb() != Request.Verb.RELOAD)) {
            return Reply.failed("node " + exchange.self() + " takes no such order for " + order.member());
        } else if (order.verb() == Request.Verb.WITHDRAW) {
            LOG.error(
                    "HYP-COORD-008 the replica of group {} on node {} differs from the majority; it reloads",
                    group,
                    exchange.self());
            reloads.increment();
        }
        Objects.requireNonNull(logs.get(group)).reload();
        return Reply.DONE;
    }

    @Override
    public Reply.Report report() {
        Map<Integer, Reply.ReplicaReport> replicas = new TreeMap<>();
        groups.forEach((number, hosted) -> replicas.put(number, hosted.report()));
        return new Reply.Report(
                settings.algorithm(), "", new Reply.Candidacy(member, bootstrap, Optional.empty()), waiting, replicas);
    }

    @Override
    public Map<Integer, HostedGroup> groups() {
        return groups;
    }

    @Override
    public void leave() {
        HostedGroup.writeTime(groups.values());
        logs.values().forEach(LogGroup::leave);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        synchronized (this) {
            logs.values().forEach(LogGroup::close);
        }
        groups.values().forEach(hosted -> hosted.replica().expireQueries(_ -> true));
        store.close();
    }
}
