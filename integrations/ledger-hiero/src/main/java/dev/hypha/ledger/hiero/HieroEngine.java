package dev.hypha.ledger.hiero;

import com.hedera.hapi.node.base.SemanticVersion;
import com.hedera.hapi.platform.event.StateSignatureTransaction;
import com.swirlds.base.time.Time;
import com.swirlds.common.context.PlatformContext;
import com.swirlds.config.api.Configuration;
import com.swirlds.metrics.api.Metrics;
import com.swirlds.platform.builder.ExecutionLayer;
import com.swirlds.platform.builder.PlatformBuilder;
import com.swirlds.platform.builder.PlatformComponentBuilder;
import com.swirlds.platform.builder.internal.StaticPlatformBuilder;
import com.swirlds.platform.state.hasher.DefaultStateHasher;
import com.swirlds.platform.state.hasher.StateHasher;
import com.swirlds.platform.state.signed.StartupStateUtils;
import com.swirlds.platform.system.Platform;
import com.swirlds.platform.system.state.notifications.IssListener;
import com.swirlds.platform.util.BootstrapUtils;
import com.swirlds.state.merkle.VirtualMapState;
import com.swirlds.state.merkle.VirtualMapStateImpl;
import com.swirlds.state.merkle.VirtualMapStateLifecycleManager;
import com.swirlds.state.spi.CommittableWritableStates;
import com.swirlds.state.spi.WritableStates;
import com.swirlds.virtualmap.VirtualMap;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.spi.LedgerEngine;
import dev.hypha.spi.internal.StoreFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.hiero.base.file.FileSystemManager;
import org.hiero.consensus.concurrent.manager.AdHocThreadManager;
import org.hiero.consensus.io.RecycleBinImpl;
import org.hiero.consensus.model.node.NodeId;
import org.hiero.consensus.model.notification.IssNotification;
import org.hiero.consensus.model.status.PlatformStatus;
import org.hiero.consensus.model.transaction.TimestampedTransaction;
import org.hiero.consensus.platformstate.PlatformStateService;
import org.hiero.consensus.platformstate.V0540PlatformStateSchema;
import org.hiero.consensus.roster.RosterStateId;
import org.hiero.consensus.roster.WritableRosterStore;
import org.hiero.consensus.state.signed.ReservedSignedState;
import org.hiero.consensus.state.signed.SignedState;
import org.hiero.consensus.state.snapshot.StateToDiskReason;
import org.hiero.consensus.transaction.TransactionLimits;

/// Starts Hiero's platform for one member, and ends the process when that cannot go on.
final class HieroEngine implements LedgerEngine, ExecutionLayer {
    private static final String APPLICATION = "hypha";
    private static final SemanticVersion VERSION =
            SemanticVersion.newBuilder().major(1).build();

    /// A restart replays up to so many rounds, and the log is cut after twice as many.
    private static final long SNAPSHOT_ROUNDS = 300;

    /// Lets slower members get the last events before the freeze.
    private static final Duration LINGER = Duration.ofSeconds(1);

    private static final int CONNECT_MILLIS = 1000;

    private final Context context;
    private final Time time;
    private final Map<String, String> settings;
    private final Map<Long, String> names = new ConcurrentHashMap<>();
    private final SignedStates signed = new SignedStates(names);
    private final Outbox outbox = new Outbox();
    private volatile Optional<RoundHandler> handler = Optional.empty();
    private volatile Optional<Application> application = Optional.empty();
    private volatile String state = "starting";
    private volatile List<Member> members = List.of();
    private long lastHashed;

    HieroEngine(Context context, Time time, Map<String, String> settings) {
        this.context = context;
        this.time = new ForwardTime(time);
        this.settings = settings;
        HieroSettings.logTo(context.folder()); // before the node starts, whose libraries may look for Log4j
    }

    @Override
    public void start(Roster known, Application ledger) {
        application = Optional.of(ledger);
        Path folder = context.folder();
        InetSocketAddress bind = bindIn(known);
        try {
            StoreFiles.createFolder(folder);
            // Hiero would only log that its address is taken.
            new ServerSocket(bind.getPort(), 1, InetAddress.getByName(bind.getHostString())).close();
        } catch (IOException e) {
            throw new LedgerException("HYP-LEDGER-010 the member cannot use " + folder + " and " + bind.getHostString()
                    + ":" + bind.getPort() + ": " + e.getMessage()
                    + "; free the port, or give an address of this machine with --bind");
        }
        NodeId self = NodeId.of(context.self().number());
        Configuration config = HieroSettings.of(folder, self.id(), bind, settings);
        BootstrapUtils.setupConstructableRegistry();
        StaticPlatformBuilder.setupGlobalMetrics(config);
        HieroSettings.skipMachineChecks();
        Metrics metrics = StaticPlatformBuilder.getMetricsProvider().createPlatformMetrics(self);
        FileSystemManager files = new FileSystemManager(folder.resolve("saved"), Path.of("tmp"));
        var bin =
                RecycleBinImpl.create(metrics, config, AdHocThreadManager.getStaticThreadManager(), time, files, self);
        PlatformContext surroundings = PlatformContext.create(config, time, metrics, files, bin);
        VirtualMapStateLifecycleManager states = new VirtualMapStateLifecycleManager(metrics, time, config, files) {
            // Hiero refuses a fetched state of a later roster, so this is the only chance to learn of that.
            @Override
            public VirtualMapState createStateFrom(VirtualMap fetched) {
                VirtualMapState made = super.createStateFrom(fetched);
                if (handler.isPresent() && ledger.learnRosters(new HieroCells(made))) {
                    outdated();
                }
                return made;
            }
        };
        ReservedSignedState initial = StartupStateUtils.loadInitialState(
                        bin, VERSION, APPLICATION, APPLICATION, self, surroundings, states)
                .state();
        WritableRosterStore rosters = prepare(initial.get(), known, ledger);
        RoundHandler rounds = new RoundHandler(ledger, names, signed::await);
        PlatformComponentBuilder parts = PlatformBuilder.create(
                        APPLICATION,
                        APPLICATION,
                        VERSION,
                        initial,
                        rounds,
                        self,
                        self.toString(),
                        rosters.getRosterHistory(),
                        states)
                .withPlatformContext(surroundings)
                .withConfiguration(config)
                .withKeysAndCerts(HieroRosters.keys(context.self(), context.key()))
                .withExecutionLayer(this)
                .buildComponentBuilder();
        Platform platform = parts.withStateHasher(savingByRounds(new DefaultStateHasher(surroundings)))
                .build();
        platform.getNotificationEngine().register(IssListener.class, this::disagreed);
        handler = Optional.of(rounds);
        signed.follow(
                () -> Objects.requireNonNull(parts.getBuildingBlocks()
                                .getLatestCompleteStateReference()
                                .get())
                        .get(),
                round -> {
                    boolean own = !rounds.isReplaced();
                    if (own) {
                        ledger.signed(round);
                    }
                    return own;
                });
        platform.start();
    }

    private Optional<Member> selfIn(Roster roster) {
        return roster.member(context.self().name())
                .filter(listed -> listed.key().equals(context.self().key()));
    }

    private InetSocketAddress bindIn(Roster roster) {
        Member self = selfIn(roster).orElseThrow();
        return context.bind().orElseGet(() -> InetSocketAddress.createUnresolved(self.host(), self.port()));
    }

    /// Loads the ledger, and gives the state the roster with which it goes on.
    private WritableRosterStore prepare(SignedState initial, Roster known, Application ledger) {
        VirtualMapStateImpl loaded = (VirtualMapStateImpl) initial.getState();
        RoundHandler.declareTables(loaded);
        HieroCells cells = new HieroCells(loaded);
        WritableStates ofRosters = loaded.getWritableStates(RosterStateId.SERVICE_NAME);
        WritableRosterStore rosters = new WritableRosterStore(ofRosters);
        Roster roster = ledger.reload(cells);
        if (initial.isGenesisState()) {
            WritableStates own = loaded.getWritableStates(PlatformStateService.NAME);
            own.getSingleton(V0540PlatformStateSchema.PLATFORM_STATE_STATE_ID)
                    .put(V0540PlatformStateSchema.UNINITIALIZED_PLATFORM_STATE);
            ((CommittableWritableStates) own).commit();
            roster = known; // with an earlier one, it would refuse every state that it fetches
            rosters.putActiveRoster(HieroRosters.of(roster), 0);
        } else if (Freeze.isComplete(loaded)) {
            roster = ledger.changeRoster(cells);
            Freeze.end(loaded);
            rosters.putActiveRoster(HieroRosters.of(roster), initial.getRound() + 1);
        }
        if (roster.number() < known.number()) {
            outdated();
        } else if (selfIn(roster).isEmpty()) {
            ledger.ended(
                    End.REMOVED,
                    "roster " + roster.number() + " does not have "
                            + context.self().name() + ", so this member stops");
        } else if (!bindIn(roster).equals(bindIn(known))) {
            ledger.ended(End.RESTART, "the member has a new address, and restarts");
        }
        ((CommittableWritableStates) ofRosters).commit();
        loaded.commitSingletons();
        roster.members().forEach(each -> names.put((long) each.number(), each.name()));
        members = roster.members();
        lastHashed = initial.getRound();
        return rosters;
    }

    private StateHasher savingByRounds(StateHasher hasher) {
        return next -> {
            SignedState made = next.reservedSignedState().get();
            if (made.getRound() / SNAPSHOT_ROUNDS > lastHashed / SNAPSHOT_ROUNDS && !made.isStateToSave()) {
                made.markAsStateToSave(StateToDiskReason.PERIODIC_SNAPSHOT);
            }
            lastHashed = made.getRound();
            return hasher.hashState(next);
        };
    }

    private void outdated() {
        end(
                End.OUTDATED,
                "HYP-LEDGER-011 the member has missed a change of the roster, and fetches the state of the others");
    }

    private void disagreed(IssNotification notice) {
        if (notice.getIssType() == IssNotification.IssType.SELF_ISS) {
            end(
                    End.DIVERGED,
                    "HYP-LEDGER-011 the state after round " + notice.getRound()
                            + " differs from that of the others; it is moved to engine.old, and theirs is fetched");
        } else if (notice.getIssType() == IssNotification.IssType.CATASTROPHIC_ISS) {
            end(
                    End.BROKEN,
                    "HYP-LEDGER-010 no majority has the same state after round " + notice.getRound()
                            + "; compare the members' releases, and keep all folders");
        }
    }

    private void end(End end, String why) {
        application.orElseThrow().ended(end, why);
    }

    @Override
    public void submit(byte[] command) {
        outbox.add(command);
    }

    @Override
    public CompletableFuture<Optional<Proven>> prove(String key) {
        return signed.prove(key);
    }

    @Override
    public String state() {
        return state;
    }

    @Override
    public List<String> heard() {
        Set<String> heard = new TreeSet<>(handler.map(RoundHandler::heard).orElse(List.of()));
        heard.add(context.self().name());
        if (state.equals("checking")) { // without a quorum nobody makes events, so the members that run are silent too
            heard.addAll(listening(members.stream()
                    .filter(each -> !heard.contains(each.name()))
                    .toList()));
        }
        return List.copyOf(heard);
    }

    private static List<String> listening(List<Member> silent) {
        List<CompletableFuture<Optional<String>>> answers = silent.stream()
                .map(each -> CompletableFuture.supplyAsync(
                                () -> Optional.of(each.name()).filter(_ -> listens(each)), Thread::startVirtualThread)
                        .completeOnTimeout(Optional.empty(), CONNECT_MILLIS, TimeUnit.MILLISECONDS))
                .toList();
        return answers.stream().flatMap(each -> each.join().stream()).toList();
    }

    private static boolean listens(Member member) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(member.host(), member.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        signed.stop();
    }

    // ---- for Hiero

    @Override
    public void newPlatformStatus(PlatformStatus status) {
        state = status.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        System.out.println("the engine is " + state);
        if (status == PlatformStatus.FREEZE_COMPLETE) {
            CompletableFuture.delayedExecutor(LINGER.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> end(End.RESTART, "the member restarts for the next roster"));
        }
    }

    @Override
    public List<TimestampedTransaction> getTransactionsForEvent() {
        return outbox.take(time.now());
    }

    @Override
    public void submitStateSignature(StateSignatureTransaction signature) {
        outbox.add(signature);
    }

    @Override
    public boolean hasBufferedSignatureTransactions() {
        return outbox.hasSignatures();
    }

    @Override
    public TransactionLimits getTransactionLimits() {
        return new TransactionLimits(COMMAND_BYTES_MAX + 1, Outbox.EVENT_BYTES_MAX);
    }

    @Override
    public void reportUnhealthyDuration(Duration duration) {}
}
