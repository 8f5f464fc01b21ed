package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.store.Database;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.SpareConnection;
import dev.hypha.durable.internal.store.Transaction;
import dev.hypha.durable.internal.worker.ClaimSwitch;
import dev.hypha.durable.internal.worker.Parent;
import dev.hypha.durable.internal.worker.RestartCheck;
import dev.hypha.durable.internal.worker.Run;
import dev.hypha.durable.internal.worker.Worker;
import dev.hypha.durable.internal.worker.WorkerContext;
import dev.hypha.security.Identity;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.PeerInfo;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// The durable calls of one node. Every node has the API; one with a store answers requests itself, and a worker with
/// a store also runs calls.
public final class DurableService implements NodeService, WorkerContext.Cluster {
    /// What HikariCP takes when it starts.
    private static final int UNSET_POOL_SIZE = 10;

    private final NodeBridge node;
    private final NodeInfo self;
    private final StoreAgreement agreement;
    private final Relay relay;
    private final Responder responder;
    private final Watches watches;
    private final ClaimSwitch claimSwitch;
    private final RecentCounts counts = new RecentCounts();
    private final Durable durable = new NodeDurable(this);

    private Map<String, String> settings;
    private volatile Optional<ConfiguredStore> store;
    private volatile Optional<DurableOptions.Transactions> transactions = Optional.empty();
    private volatile Optional<Worker> worker = Optional.empty();
    private volatile @Nullable String workersStoreId;
    private volatile Optional<RestartCheck> restartCheck = Optional.empty();
    private volatile boolean stopped;

    /// Listed in `META-INF/services`.
    public static final class Starter implements NodeService.Provider {
        /// For [java.util.ServiceLoader].
        public Starter() {}

        @Override
        public String name() {
            return DurableLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices node) {
            return new DurableService(NodeBridge.of(node.runtime()));
        }
    }

    /// May be called on an event loop, so it opens nothing.
    private DurableService(NodeBridge node) {
        this.node = node;
        this.self = node.runtime().self();
        this.settings = node.settings();
        this.agreement = new StoreAgreement(node, self);
        this.store = ConfiguredStore.named(settings, ConfiguredStore.schemaIn(settings), self.runsCalls())
                .map(this::storeIn);
        this.claimSwitch = ClaimSwitch.of(node.calls());
        this.relay = new Relay(node);
        this.responder = new Responder(node, this::deskForOthers);
        this.watches = new Watches(seqs -> ask(new Request.Unfinished(seqs), Request.Numbers.class, List.of())
                .seqs());
    }

    private ConfiguredStore storeIn(Supplier<Database> database) {
        return new ConfiguredStore(() -> DurableStore.open(database.get()), agreement::opened);
    }

    public static DurableService of(DistributedRuntime runtime) {
        return of(NodeBridge.of(runtime));
    }

    private static DurableService of(NodeBridge node) {
        return node.service(DurableLibrary.SECTION, DurableService.class);
    }

    /// Gives all nodes of a runtime their store.
    public static DurableService start(DistributedRuntime runtime, DurableOptions options) {
        NodeBridge.of(runtime).group().forEach(each -> of(each).configure(options));
        return of(runtime);
    }

    private synchronized void configure(DurableOptions options) {
        if (store.isPresent()) {
            throw ConfiguredStore.wrong(
                    "node " + self.id() + " already has a store of durable calls, from durable.path,"
                            + " durable.url or an earlier Durable.start; give it only one, and use Durable.of");
        }
        Map<String, String> joined = new HashMap<>(settings);
        joined.putAll(options.settings());
        settings = joined;
        options.dataSource()
                .filter(_ -> Boolean.parseBoolean(setting(DurableLibrary.FIT_TO_POOL)))
                .ifPresent(this::fitToPool);
        transactions = options.transactions();
        Optional<String> schema = ConfiguredStore.schemaIn(settings);
        store = options.dataSource()
                .<Supplier<Database>>map(source -> () -> Database.of(source, schema))
                .or(() -> ConfiguredStore.named(options.settings(), schema, true))
                .map(this::storeIn);
        beginWork();
    }

    /// Gives a node a store that is open, and no worker.
    synchronized void readFrom(DurableStore opened) {
        settings = Map.of(DurableLibrary.CONCURRENCY.text(), "0");
        store = Optional.of(new ConfiguredStore(() -> opened, agreement::opened));
    }

    private void fitToPool(DataSource source) {
        int size = SpareConnection.poolOf(source)
                .orElseThrow(() -> ConfiguredStore.wrong(
                        "durable.fit-to-pool needs a pool of HikariCP; set durable.concurrency instead"))
                .getMaximumPoolSize();
        int half = Math.max(1, (size < 1 ? UNSET_POOL_SIZE : size) / 2);
        settings.put(
                DurableLibrary.CONCURRENCY.text(),
                String.valueOf(Math.min(half, Integer.parseInt(setting(DurableLibrary.CONCURRENCY)))));
    }

    /// A local runtime tells only its first node.
    @Override
    public void ready(DistributedRuntime runtime) {
        node.group().forEach(each -> of(each).beginWork());
    }

    private synchronized void beginWork() {
        int concurrency = Integer.parseInt(setting(DurableLibrary.CONCURRENCY));
        if (store.isEmpty() || !self.runsCalls() || concurrency == 0 || worker.isPresent() || stopped) {
            return;
        }
        Worker started = new Worker(new WorkerContext(
                self.id(),
                host(),
                node.units(),
                store.get()::get,
                this,
                concurrency,
                Optional.ofNullable(settings.get(DurableLibrary.WAITING_BYTES.text()))
                        .map(Long::valueOf)
                        .orElse(Runtime.getRuntime().maxMemory() / 4),
                Durations.parse(setting(DurableLibrary.LEASE)),
                Durations.parse(setting(DurableLibrary.RETENTION)),
                DurableLibrary.workflowRules(settings),
                Optional.ofNullable(settings.get(DurableLibrary.STORE_EXCEPTION_FIELDS.text()))
                        .map(Boolean::valueOf)));
        worker = Optional.of(started);
        started.start(node.metrics());
    }

    private String setting(DeclaredKey key) {
        return settings.getOrDefault(key.text(), key.defaultText());
    }

    public Durable durable() {
        return durable;
    }

    // ---- requests

    /// A client asks a worker whenever it acts for others, because only workers know the policy.
    boolean answersItself(List<Identity> askers) {
        return store.isPresent() && (self.runsCalls() || askers.isEmpty());
    }

    <T> T ask(Request<T> request, Class<T> type, List<Identity> askers) {
        if (!answersItself(askers)) {
            return relay.ask(request, type, askers);
        }
        return request.at(new Desk(this, Transaction.none(ownStore()), rightsOf(askers)));
    }

    private Desk deskForOthers(List<Identity> askers) {
        if (!self.runsCalls()) {
            throw Errors.noStore("a client does not offer");
        }
        return new Desk(this, Transaction.none(ownStore()), rightsOf(askers));
    }

    /// Returns 0 on a node without a store.
    long countIn(String unit) {
        return store.isEmpty() ? 0 : ownStore().queries().countIn(unit);
    }

    DurableStore ownStore() {
        DurableStore opened = store.orElseThrow(() -> Errors.noStore("node " + self.id() + " lacks"))
                .get();
        agreement.check();
        return opened;
    }

    List<Identity> deniedOwners(EncodedCall call) {
        return node.deniedOwners(call.kind().function());
    }

    /// A client adds itself, so that its calls are denied when it has lost the right to them.
    Rights rightsOf(List<Identity> askers) {
        if (self.runsCalls()) {
            return new Rights(node, askers, true);
        }
        Stream<Identity> own = node.security().self().map(it -> it.identity()).stream();
        return new Rights(node, Stream.concat(askers.stream(), own).distinct().toList(), false);
    }

    /// The store as a connection of the application sees it.
    DurableStore storeOn(Connection connection) {
        Optional<String> schema = store.isPresent() ? ownStore().schema() : ConfiguredStore.schemaIn(settings);
        return DurableStore.joining(connection, storeId(), schema);
    }

    /// The store that the application's connections must lead to.
    private String storeId() {
        if (store.isPresent()) {
            return ownStore().id();
        }
        @Nullable String known = workersStoreId;
        if (known == null) {
            known = relay.ask(new Request.StoreId(), String.class, List.of());
            workersStoreId = known;
        }
        return known;
    }

    Optional<Run> currentRun() {
        return host().currentRun().filter(Run.class::isInstance).map(Run.class::cast);
    }

    /// The run on this thread, if it can run again and is of this node's store.
    @SuppressWarnings("ReferenceEquality") // nodes have no other identity
    Optional<Parent> currentParent() {
        return currentRun()
                .filter(Run::isRepeatable)
                .filter(run -> run.context().cluster() == this
                        || (store.isPresent()
                                && storeId().equals(run.context().store().get().id())))
                .map(Run::parent);
    }

    /// Waits, and lends out the slots of the function that runs on this thread.
    <T> T waiting(String reason, Run.Waiting<T> wait) throws InterruptedException {
        Optional<Run> run = currentRun();
        if (run.isPresent()) {
            return run.get().waiting(reason, wait);
        }
        Runnable takeBack = host().lendSlot();
        try {
            return wait.run();
        } finally {
            takeBack.run();
        }
    }

    /// Lets a call for which this thread waits start in this process, also while that claims no others.
    ClaimSwitch.Wait awaitOwn(String id) {
        ClaimSwitch.Wait wait = claimSwitch.await(id);
        if (!claimSwitch.claimsAll()) {
            wakeAll();
        }
        return wait;
    }

    /// The same for a workflow, if that may start here itself. Its steps always may then.
    ClaimSwitch.Wait awaitIn(Parent parent, String id) {
        return Names.isStep(id)
                ? () -> {}
                : claimSwitch.awaitIn(parent.run().claim().run().seq(), id);
    }

    ClaimSwitch claimSwitch() {
        return claimSwitch;
    }

    NodeId nodeId() {
        return self.id();
    }

    CallHost host() {
        return node.calls();
    }

    Watches watches() {
        return watches;
    }

    RecentCounts counts() {
        return counts;
    }

    /// Lets a test restart the parents of this node.
    public void checkRestarts(RestartCheck check) {
        restartCheck = Optional.of(check);
    }

    @Override
    public Optional<RestartCheck> restartCheck() {
        return restartCheck;
    }

    /// Asks the database whether this node can use its store. It may take as long as a connection does.
    ///
    /// @return empty also without a store
    public Optional<DurableException> storeProblem() {
        try {
            store.ifPresent(_ -> ownStore().check(worker.isPresent()));
            return Optional.empty();
        } catch (DurableException e) {
            return Optional.of(e);
        }
    }

    boolean hasStore() {
        return store.isPresent();
    }

    void join(DurableOptions.Transactions ofFramework) {
        transactions = Optional.of(ofFramework);
    }

    @Override
    public Optional<DurableOptions.Transactions> transactions() {
        return transactions;
    }

    // ---- waking. Messages only save time: workers and watches poll too.

    void wakeFor(NewCall call) {
        if (call.timing().delay() > 0 || call.timing().at().isPresent()) {
            worker.ifPresent(Worker::wake);
        } else if (call.lane().isPresent()) {
            wake(Messages.of(Messages.WAKE_FOR_LIMITS), call.call().kind());
        } else {
            CallKind kind = call.call().kind();
            wake(Messages.of(Messages.WAKE_FOR_QUEUE, kind.queue()), kind);
        }
    }

    /// Spares the other workers if this one will probably take the call.
    private void wake(byte[] message, CallKind kind) {
        wakeOwn(message);
        if (!kind.placement().isEmpty()
                || !kind.unit().isEmpty()
                || worker.filter(it -> it.hasRoomFor(kind.functionId())).isEmpty()) {
            wakeOthers(message);
        }
    }

    @Override
    public void wakeAll() {
        wakeEveryone(Messages.of(Messages.WAKE));
    }

    void wakeEveryone(byte[] message) {
        wakeOwn(message);
        wakeOthers(message);
    }

    private void wakeOthers(byte[] message) {
        node.peers().forEach((id, peer) -> {
            if (peer.hello().runsCalls()) {
                boolean unusedSent = node.send(DurableLibrary.SECTION, id, message);
            }
        });
    }

    private void wakeOwn(byte[] message) {
        worker.ifPresent(it -> {
            switch (message[0]) {
                case Messages.WAKE_FOR_QUEUE ->
                    it.wakeFor(ByteBuffer.wrap(message).getLong(1));
                case Messages.WAKE_FOR_LIMITS -> it.wakeForLimits();
                case Messages.WAKE_FOR_TIME -> it.wakeForTime();
                default -> it.wake();
            }
        });
    }

    @Override
    public void ended(String origin, List<Long> seqs) {
        seqs.forEach(watches::ended);
        node.peers().keySet().stream().filter(id -> id.name().equals(origin)).forEach(id -> {
            long[] numbers = seqs.stream().mapToLong(Long::longValue).toArray();
            boolean unusedSent = node.send(DurableLibrary.SECTION, id, Messages.of(Messages.ENDED, numbers));
        });
    }

    @Override
    public boolean isRefused() {
        return agreement.isRefused();
    }

    // ---- the node

    @Override
    public void received(PeerInfo from, byte[] message) {
        if (message.length == 0) {
            relay.hasNoService(from.hello().node());
            return;
        }
        ByteBuffer body = ByteBuffer.wrap(message, 1, message.length - 1);
        boolean hasNumber = body.remaining() >= Long.BYTES;
        switch (message[0]) {
            case Messages.WAKE, Messages.WAKE_FOR_LIMITS, Messages.WAKE_FOR_TIME -> wakeOwn(message);
            case Messages.ENDED -> {
                while (body.remaining() >= Long.BYTES) {
                    watches.ended(body.getLong());
                }
            }
            default -> {
                if (hasNumber) {
                    receivedWithNumber(from, body.getLong(), message);
                }
            }
        }
    }

    private void receivedWithNumber(PeerInfo from, long number, byte[] message) {
        switch (message[0]) {
            case Messages.WAKE_FOR_QUEUE -> wakeOwn(message);
            case Messages.STORE -> agreement.received(from, number, Messages.text(message));
            case Messages.QUESTION, Messages.QUESTION_AGAIN -> responder.asked(from, number, message);
            case Messages.ANSWER -> relay.answered(from.hello().node(), number, message);
            default -> {} // of a later release
        }
    }

    @Override
    public void connectionsChanged(NodeId peer) {
        relay.connectionsChanged(peer);
        agreement.connectionsChanged(peer);
    }

    @Override
    public void leave() {
        worker.ifPresent(Worker::leave);
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        worker.ifPresent(Worker::stop);
        store.ifPresent(ConfiguredStore::close);
        relay.close();
        watches.wakeAll();
    }
}
