package dev.hypha.coordination.internal.client;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.EventBus;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.SpaceUsage;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Topology;
import dev.hypha.coordination.ValueType;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.WriteId;
import dev.hypha.coordination.internal.json.Json;
import dev.hypha.coordination.internal.net.Background;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.RegisterTable;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.coordination.internal.state.WriteOutcomes;
import dev.hypha.coordination.spi.EngineContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// [Coordination] with one timeout and observer.
public record CoordinationView(Shared node, Requester requester) implements Coordination {
    /// The prefix of the registers that mark retired members.
    public static final String RETIRED = "retired/";

    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(10);
    private static final Duration TOPOLOGY_PERIOD = Duration.ofMillis(500);

    /// What all views of a node share.
    public record Shared(
            NodeId self,
            Supplier<List<NodeInfo>> nodes,
            Supplier<Collection<CompletableFuture<Reply>>> survey,
            Claims claims,
            Background background,
            Supplier<EventBus> bus) {}

    @Override
    public <V> Registers<V> registers(String space, Class<V> type) {
        return new SpaceRegisters<>(requester, node.background(), space, Json.typeOf(type));
    }

    @Override
    public <V> Registers<V> registers(String space, ValueType<V> type) {
        return new SpaceRegisters<>(requester, node.background(), space, Json.typeOf(type.type()));
    }

    @Override
    public List<SpaceUsage> spaces() throws InterruptedException {
        List<SpaceUsage> all = new ArrayList<>();
        for (Reply reply : requester.askAllGroups(new Request.Read(new Query.Usage(), Reads.LINEARIZABLE))) {
            for (Result.Size each : ((Result.Usages) Requester.accepted(reply)).spaces()) {
                int group = Spaces.groupOf(each.space(), requester.router().groups());
                all.add(new SpaceUsage(
                        each.space(), group, each.registers(), each.bytes(), RegisterTable.SPACE_BYTES_MAX));
            }
        }
        return all.stream().sorted(Comparator.comparing(SpaceUsage::space)).toList();
    }

    /// The registers of a space at one moment, without those that end with a TTL or a lock.
    public List<Result.Cell> lasting(String space) throws InterruptedException {
        return ((Result.Values) requester.read(new Query.Lasting(space), Reads.LINEARIZABLE)).cells();
    }

    @Override
    public long commit(WriteId id, List<Write> writes) throws InterruptedException {
        return ((Result.Written)
                        requester.propose(new Command.Identified(checked(id), new Command.Transaction(writes))))
                .revision();
    }

    @Override
    public OptionalLong outcome(String space, WriteId id) throws InterruptedException {
        return requester.propose(new Command.Settle(space, checked(id))) instanceof Result.Written(long revision)
                ? OptionalLong.of(revision)
                : OptionalLong.empty();
    }

    private static Command.Id checked(WriteId id) {
        if (Duration.between(id.created(), Instant.now()).abs().compareTo(WriteOutcomes.USABLE) > 0) {
            throw new IllegalArgumentException("the id of a write can be used for an hour, and this one was created at "
                    + id.created() + "; the cluster may have forgotten it, so read the registers instead");
        }
        return new Command.Id(id.created().toEpochMilli(), id.number());
    }

    @Override
    public long commit(List<Write> writes) throws InterruptedException {
        return ((Result.Written) requester.propose(new Command.Transaction(writes))).revision();
    }

    @Override
    public Hold lock(String name, Duration ttl, Duration wait) throws InterruptedException {
        return claim(name, ttl, wait);
    }

    private LockClaim claim(String name, Duration ttl, Duration wait) throws InterruptedException {
        return node.claims()
                .take(requester, name, ttl, wait, holder -> {
                    throw new CoordinationException(
                            CoordinationException.Kind.BUSY,
                            "the lock '" + name + "' was not free within "
                                    + wait.toMillis() + " ms; "
                                    + holder.task()
                                            .map(task -> "task " + task + " on ")
                                            .orElse("") + holder.node()
                                    + " held it at first. Wait longer, or see 'hypha lock ls'");
                })
                .orElseThrow();
    }

    @Override
    public Optional<Hold> tryLock(String name, Duration ttl) throws InterruptedException {
        return node.claims().take(requester, name, ttl, Duration.ZERO, _ -> {}).map(Hold.class::cast);
    }

    @Override
    public List<LockInfo> locks() throws InterruptedException {
        return requester.askAllGroups(new Request.Read(new Query.AllLocks(), Reads.LINEARIZABLE)).stream()
                .flatMap(reply -> ((Result.Locks) Requester.accepted(reply)).locks().stream())
                .sorted(Comparator.comparing(LockInfo::name))
                .toList();
    }

    @Override
    public Optional<LockInfo> lockInfo(String name) throws InterruptedException {
        Spaces.checkLock(name);
        return ((Result.Locks) requester.read(new Query.OneLock(name), Reads.LINEARIZABLE))
                .locks().stream().findAny();
    }

    @Override
    public boolean forceRelease(String name, long token) throws InterruptedException {
        return requester.propose(new Command.Revoke(name, token)) instanceof Result.Done;
    }

    @Override
    public Subscription stand(String name, Duration ttl, Work work) {
        Command unusedButChecked = new Command.Acquire(
                new Command.Claim(name, 0), ttl, new Command.Owner(node.self(), Optional.empty()), true);
        AtomicReference<@Nullable LockClaim> leadership = new AtomicReference<>();
        Subscription rounds = node.background().repeatThroughDrain("the candidacy for '" + name + "'", () -> {
            try (LockClaim hold = claim(name, ttl, ChronoUnit.FOREVER.getDuration())) {
                leadership.set(hold);
                Thread leader = Thread.currentThread();
                hold.onLost(() -> {
                    if (!hold.resignsInOrder()) {
                        leader.interrupt();
                    }
                });
                work.run(hold);
                return !hold.valid() || hold.isRunningOut() || leader.isInterrupted();
            }
        });
        return () -> {
            Optional.ofNullable(leadership.get()).ifPresent(LockClaim::resigning);
            rounds.close();
        };
    }

    @Override
    public EventBus events() {
        return node.bus().get();
    }

    @Override
    public ConsistencyReport check() throws InterruptedException {
        List<ConsistencyReport.GroupCheck> checks = new ArrayList<>();
        for (Reply reply : requester.askAllGroups(new Request.Compare())) {
            if (reply instanceof Reply.Compared(var check)) {
                checks.add(check);
            } else if (reply instanceof Reply.Decided(Result.Refused(var kind, String why), var _, var _)) {
                if (kind != CoordinationException.Kind.UNAVAILABLE) {
                    throw new CoordinationException(kind, why);
                }
                checks.add(new ConsistencyReport.GroupCheck(checks.size(), 0, Map.of(), List.of(), List.of(why)));
            }
        }
        return new ConsistencyReport(List.copyOf(checks));
    }

    @Override
    public Topology topology() throws InterruptedException {
        return Topologies.of(node.nodes().get(), reports());
    }

    private List<Reply.Report> reports() throws InterruptedException {
        List<Reply.Report> reports = new ArrayList<>();
        for (CompletableFuture<Reply> each : node.survey().get()) {
            Reply reply = Exchange.await(each);
            if (reply instanceof Reply.Report report) {
                reports.add(report);
            } else if (reply instanceof Reply.Decided(Result.Refused(var kind, String why), var _, var _)) {
                throw new CoordinationException(kind, why);
            }
        }
        return reports;
    }

    @Override
    public Subscription watchTopology(Consumer<Topology> listener) {
        String what = "the watch of the topology";
        AtomicReference<List<?>> reported = new AtomicReference<>(List.of());
        return node.background().repeat(what, () -> {
            Topology now = topology();
            List<?> outline = Topologies.outline(now);
            if (!outline.equals(reported.getAndSet(outline))) {
                Background.deliver(what, listener, () -> now);
            }
            Thread.sleep(TOPOLOGY_PERIOD);
            return true;
        });
    }

    @Override
    public void retire(NodeId retiring) throws InterruptedException {
        Registers<Boolean> marks = registers(Spaces.SYSTEM, Boolean.class);
        Set<String> marked = marks.list(RETIRED).all().keySet();
        List<Reply.Report> reports = reports();
        Set<String> members = new TreeSet<>();
        for (Reply.Report report : reports) {
            if (report.candidacy()
                    .bootstrap()
                    .filter(BootstrapConfig::usesSharedStore)
                    .isPresent()) {
                throw new IllegalArgumentException("with " + report.algorithm() + ", node " + retiring
                        + " has no state of its own, and need not retire; stop it");
            }
            members.add(report.member());
            report.replicas()
                    .values()
                    .forEach(replica -> members.addAll(replica.state().members()));
        }
        List<String> leaving = members.stream()
                .filter(member -> EngineContext.nodeOf(member).equals(retiring))
                .toList();
        if (leaving.isEmpty()) {
            throw new IllegalArgumentException("node " + retiring + " is not a member; the members are "
                    + members.stream().map(EngineContext::nodeOf).distinct().toList());
        }
        if (reports.stream()
                .map(Reply.Report::member)
                .allMatch(member -> leaving.contains(member) || marked.contains(RETIRED + member))) {
            throw new IllegalArgumentException("node " + retiring + " is the last member; start another one first");
        }
        commit(leaving.stream()
                .map(member -> marks.putting(RETIRED + member, true, Condition.always()))
                .toList());
    }

    @Override
    public void moveLeader(int group, NodeId to) throws InterruptedException {
        requester.order(group, new Request.MoveLeader(to));
    }

    @Override
    public void reload(int group, NodeId reloading) throws InterruptedException {
        requester.order(group, new Request.Reload(reloading));
    }

    @Override
    public Coordination within(Duration timeout) {
        if (!timeout.isPositive() || timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("the timeout must be positive and at most ten minutes, was " + timeout);
        }
        return new CoordinationView(node, new Requester(requester.router(), timeout, requester.observer()));
    }

    @Override
    public Coordination observing(Consumer<ProposalEvent> observer) {
        return new CoordinationView(
                node, new Requester(requester.router(), requester.timeout(), Optional.of(observer)));
    }
}
