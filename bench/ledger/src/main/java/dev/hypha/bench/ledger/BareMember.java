package dev.hypha.bench.ledger;

import com.hedera.hapi.node.base.SemanticVersion;
import com.hedera.hapi.node.base.ServiceEndpoint;
import com.hedera.hapi.node.state.roster.Roster;
import com.hedera.hapi.node.state.roster.RosterEntry;
import com.hedera.hapi.platform.event.StateSignatureTransaction;
import com.hedera.pbj.runtime.ParseException;
import com.hedera.pbj.runtime.io.buffer.Bytes;
import com.swirlds.base.time.Time;
import com.swirlds.common.context.PlatformContext;
import com.swirlds.platform.builder.ExecutionLayer;
import com.swirlds.platform.builder.PlatformBuilder;
import com.swirlds.platform.builder.internal.StaticPlatformBuilder;
import com.swirlds.platform.state.ConsensusStateEventHandler;
import com.swirlds.platform.state.service.schemas.V0540RosterBaseSchema;
import com.swirlds.platform.state.signed.StartupStateUtils;
import com.swirlds.platform.system.InitTrigger;
import com.swirlds.platform.system.Platform;
import com.swirlds.platform.util.BootstrapUtils;
import com.swirlds.state.State;
import com.swirlds.state.lifecycle.StateMetadata;
import com.swirlds.state.merkle.VirtualMapStateImpl;
import com.swirlds.state.merkle.VirtualMapStateLifecycleManager;
import com.swirlds.state.spi.CommittableWritableStates;
import dev.hypha.ledger.hiero.HieroSettings;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.hiero.base.crypto.SigningSchema;
import org.hiero.base.file.FileSystemManager;
import org.hiero.consensus.concurrent.manager.AdHocThreadManager;
import org.hiero.consensus.crypto.KeysAndCertsGenerator;
import org.hiero.consensus.io.RecycleBinImpl;
import org.hiero.consensus.model.event.Event;
import org.hiero.consensus.model.hashgraph.Round;
import org.hiero.consensus.model.node.KeysAndCerts;
import org.hiero.consensus.model.node.NodeId;
import org.hiero.consensus.model.status.PlatformStatus;
import org.hiero.consensus.model.transaction.ScopedSystemTransaction;
import org.hiero.consensus.model.transaction.TimestampedTransaction;
import org.hiero.consensus.platformstate.PlatformStateService;
import org.hiero.consensus.platformstate.V0540PlatformStateSchema;
import org.hiero.consensus.roster.RosterStateId;
import org.hiero.consensus.roster.WritableRosterStore;
import org.jspecify.annotations.Nullable;

/// The least that Hiero needs to write a cell and have it signed, with the settings of a ledger's member. It checks no
/// input, and would apply a repeated write twice.
final class BareMember implements ConsensusStateEventHandler, ExecutionLayer {
    private static final int TABLE = 5000;

    private final Queue<Bytes> signatures = new ConcurrentLinkedQueue<>();
    private final Queue<Bytes> writes = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastWrite = new AtomicLong();
    private final Map<String, CompletableFuture<Void>> unapplied = new ConcurrentHashMap<>();
    private final NavigableMap<Long, List<CompletableFuture<Void>>> unsigned = new TreeMap<>();
    private final NavigableMap<Long, Set<NodeId>> signers = new TreeMap<>();

    private BareMember() {}

    /// @param arguments its folder, its number, and the first of the four ports
    static void main(String[] arguments) throws Exception {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        HieroSettings.logTo(folder);
        BareMember member = new BareMember();
        member.start(folder, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
        Load.serve(member::write);
    }

    private void start(Path folder, int own, int firstPort) throws Exception {
        List<KeysAndCerts> keys = new ArrayList<>();
        List<RosterEntry> roster = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            keys.add(KeysAndCertsGenerator.generate(NodeId.of(i), SigningSchema.ED25519));
            roster.add(new RosterEntry(
                    i,
                    1,
                    Bytes.wrap(keys.get(i).sigCert().getEncoded()),
                    List.of(new ServiceEndpoint(Bytes.EMPTY, firstPort + i, "127.0.0.1"))));
        }
        // It saves its state by time, about as often as a member does by rounds.
        var config = HieroSettings.of(
                folder,
                own,
                InetSocketAddress.createUnresolved("127.0.0.1", firstPort + own),
                Map.of("state.periodicSnapshotsEnabled", "true", "state.saveStatePeriod", "60"));
        BootstrapUtils.setupConstructableRegistry();
        StaticPlatformBuilder.setupGlobalMetrics(config);
        HieroSettings.skipMachineChecks();
        NodeId self = NodeId.of(own);
        Time time = Time.getCurrent();
        var metrics = StaticPlatformBuilder.getMetricsProvider().createPlatformMetrics(self);
        var files = new FileSystemManager(folder.resolve("saved"), Path.of("tmp"));
        var bin =
                RecycleBinImpl.create(metrics, config, AdHocThreadManager.getStaticThreadManager(), time, files, self);
        var context = PlatformContext.create(config, time, metrics, files, bin);
        var states = new VirtualMapStateLifecycleManager(metrics, time, config, files);
        var version = SemanticVersion.newBuilder().major(1).build();
        var initial = StartupStateUtils.loadInitialState(bin, version, "bare", "bare", self, context, states)
                .state();
        var state = (VirtualMapStateImpl) initial.get().getState();
        declareTables(state);
        var ofPlatform = state.getWritableStates(PlatformStateService.NAME);
        ofPlatform
                .getSingleton(V0540PlatformStateSchema.PLATFORM_STATE_STATE_ID)
                .put(V0540PlatformStateSchema.UNINITIALIZED_PLATFORM_STATE);
        ((CommittableWritableStates) ofPlatform).commit();
        var ofRosters = state.getWritableStates(RosterStateId.SERVICE_NAME);
        var rosters = new WritableRosterStore(ofRosters);
        rosters.putActiveRoster(new Roster(roster), 0);
        ((CommittableWritableStates) ofRosters).commit();
        state.commitSingletons();
        PlatformBuilder.create(
                        "bare", "bare", version, initial, this, self, "" + own, rosters.getRosterHistory(), states)
                .withPlatformContext(context)
                .withConfiguration(config)
                .withKeysAndCerts(keys.get(own))
                .withExecutionLayer(this)
                .build()
                .start();
    }

    @SuppressWarnings("unchecked") // Hiero's schemas have raw types
    private static void declareTables(VirtualMapStateImpl state) {
        new V0540PlatformStateSchema()
                .statesToCreate()
                .forEach(it -> state.initializeState(new StateMetadata<>(PlatformStateService.NAME, it)));
        new V0540RosterBaseSchema()
                .statesToCreate()
                .forEach(it -> state.initializeState(new StateMetadata<>(RosterStateId.SERVICE_NAME, it)));
    }

    private void write(String key, String value) throws InterruptedException, ExecutionException {
        String text = key + " " + lastWrite.incrementAndGet() + value;
        CompletableFuture<Void> signed = new CompletableFuture<>();
        unapplied.put(text, signed);
        while (true) {
            if (unapplied.containsKey(text)) { // Hiero drops events that have become stale
                writes.add(Bytes.wrap(text));
            }
            try {
                signed.get(10, TimeUnit.SECONDS);
                return;
            } catch (TimeoutException e) {
                // It is sent again.
            }
        }
    }

    private static Optional<StateSignatureTransaction> signatureIn(Bytes bytes) {
        try {
            return bytes.getByte(0) == 'S'
                    ? Optional.of(StateSignatureTransaction.PROTOBUF.parse(
                            bytes.slice(1, bytes.length() - 1).replicate()))
                    : Optional.empty();
        } catch (ParseException e) {
            throw new IllegalStateException(e);
        }
    }

    private synchronized void count(NodeId signer, long round) {
        signers.computeIfAbsent(round, _ -> new HashSet<>()).add(signer);
        if (signers.getOrDefault(round, Set.of()).size() >= 3) {
            unsigned.headMap(round, true).values().forEach(all -> all.forEach(each -> each.complete(null)));
            unsigned.headMap(round, true).clear();
            signers.headMap(round).clear();
        }
    }

    @Override
    public void onPreHandle(
            Event event, State state, Consumer<ScopedSystemTransaction<StateSignatureTransaction>> hiero) {
        event.forEachTransaction(each -> signatureIn(each.getApplicationTransaction())
                .ifPresent(signature -> {
                    hiero.accept(new ScopedSystemTransaction<>(event.getCreatorId(), event.getBirthRound(), signature));
                    count(event.getCreatorId(), signature.round());
                }));
    }

    @Override
    public void onHandleConsensusRound(
            Round round, State state, Consumer<ScopedSystemTransaction<StateSignatureTransaction>> hiero) {
        List<CompletableFuture<Void>> own = new ArrayList<>();
        round.forEachEventTransaction((event, transaction) -> {
            Bytes bytes = transaction.getApplicationTransaction();
            signatureIn(bytes)
                    .ifPresentOrElse(
                            signature -> hiero.accept(new ScopedSystemTransaction<>(
                                    event.getCreatorId(), event.getBirthRound(), signature)),
                            () -> {
                                String text = bytes.asUtf8String();
                                ((VirtualMapStateImpl) state)
                                        .updateKv(TABLE, Bytes.wrap(text.substring(0, text.indexOf(' '))), bytes);
                                Optional.ofNullable(unapplied.remove(text)).ifPresent(own::add);
                            });
        });
        synchronized (this) {
            unsigned.put(round.getRoundNum(), own);
        }
    }

    @Override
    public boolean onSealConsensusRound(Round round, State state) {
        ((VirtualMapStateImpl) state).commitSingletons();
        return true;
    }

    @Override
    public void onStateInitialized(State state, Platform platform, InitTrigger why, @Nullable SemanticVersion before) {
        declareTables((VirtualMapStateImpl) state);
    }

    @Override
    public void onNewRecoveredState(State state) {}

    @Override
    public void newPlatformStatus(PlatformStatus status) {}

    @Override
    public void reportUnhealthyDuration(Duration duration) {}

    @Override
    public boolean hasBufferedSignatureTransactions() {
        return !signatures.isEmpty();
    }

    @Override
    public void submitStateSignature(StateSignatureTransaction signature) {
        signatures.add(Bytes.wrap("S").append(StateSignatureTransaction.PROTOBUF.toBytes(signature)));
    }

    @Override
    public List<TimestampedTransaction> getTransactionsForEvent() {
        List<TimestampedTransaction> batch = new ArrayList<>();
        for (long size = 0; size < 200_000 && !(signatures.isEmpty() && writes.isEmpty()); ) {
            Bytes next = (signatures.isEmpty() ? writes : signatures).remove();
            size += next.length();
            batch.add(new TimestampedTransaction(next, Instant.now()));
        }
        return batch;
    }
}
