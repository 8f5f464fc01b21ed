package dev.hypha.units.internal;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitPins;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.Services;
import dev.hypha.units.UnitException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// The units of a worker that trusts a key: it assembles the parts, and keeps them in step with the cluster. Thread
/// safe.
final class UnitWorker {
    private static final Logger LOG = NodeLog.of(UnitWorker.class);
    private static final Duration TICK = Duration.ofMillis(500);

    /// How often the registers are read although their watch has reported nothing.
    private static final Duration REFRESH = Duration.ofSeconds(30);

    /// How long a worker that starts waits for those that it is connecting to.
    private static final Duration START = Duration.ofSeconds(3);

    private static final Duration HAND_OVER = Duration.ofSeconds(30);

    private final NodeBridge node;
    private final Workers workers;
    private final UnitFolder folder;
    private final States states;
    private final Transfers transfers;
    private final Versions versions;
    private final Leases leases;
    private final UnitRights rights;
    private final Set<NodeId> toMeet = ConcurrentHashMap.newKeySet();
    private final Semaphore registersChanged = new Semaphore(0);
    private final List<Thread> threads;
    private final long startNanos = System.nanoTime();
    private final CountDownLatch serving = new CountDownLatch(1);
    private volatile boolean stopped;

    @FunctionalInterface
    private interface Work {
        void run() throws InterruptedException;
    }

    private UnitWorker(NodeBridge node, Set<String> trusted) {
        this.node = node;
        workers = new Workers(node);
        rights = new UnitRights(node.gate());
        folder = UnitFolder.open(Optional.ofNullable(node.settings().get(UnitsLibrary.FOLDER.text()))
                .filter(path -> !path.isEmpty())
                .map(Path::of));
        states = new States(node, trusted, folder);
        transfers = new Transfers(node, states, folder, Long.parseLong(setting(UnitsLibrary.DISK_BYTES)));
        versions = new Versions(node, folder, transfers, Durations.parse(setting(UnitsLibrary.KEEP_LOADED)));
        leases = new Leases(node, states, versions, transfers);
        // Separate threads, because a transfer may take minutes, and the registers may be out of reach.
        threads = List.of(loop("registers", this::follow), loop("files", this::fetch), loop("versions", this::tend));
    }

    static UnitWorker start(NodeBridge node, Set<String> trusted) {
        UnitWorker worker = new UnitWorker(node, trusted);
        node.units().starting(worker.versions::loadSoon);
        worker.states.readDisk();
        worker.transfers.adoptFiles();
        worker.toMeet.addAll(worker.workers.active());
        worker.threads.forEach(Thread::start);

        node.metrics().provide(UnitsLibrary.STORED.name(), worker.folder::bytes);
        return worker;
    }

    private String setting(DeclaredKey key) {
        return node.settings().getOrDefault(key.text(), key.defaultText());
    }

    private Thread loop(String name, Work work) {
        Runnable loop = () -> {
            try {
                while (!stopped) {
                    work.run();
                }
            } catch (InterruptedException e) {
                // The node stops.
            } catch (IllegalStateException e) {
                if (node.runtime().self().state() != NodeInfo.State.LEFT) { // it closes before it stops this
                    throw e;
                }
            }
        };
        return Thread.ofVirtual()
                .name("hypha-units-" + name)
                .unstarted(ErrorGuard.restarting("the work on units", loop));
    }

    private void follow() throws InterruptedException {
        registersChanged.drainPermits();
        boolean isRead = states.readRegisters(registersChanged::release);
        if (isRead && serving.getCount() > 0) {
            askWorkers();
            serve();
        }
        var _ = registersChanged.tryAcquire((isRead ? REFRESH : TICK).toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Registers in memory are empty after a restart, until a worker has written its states back.
    private void askWorkers() throws InterruptedException {
        while (!states.all().isEmpty()
                && !hasWaited(START)
                && node.runtime().nodes().stream().anyMatch(each -> each.state() == NodeInfo.State.CONNECTING)) {
            Thread.sleep(TICK.dividedBy(10));
        }
        for (NodeId each : workers.active()) {
            if (!each.equals(workers.self())) {
                var _ = exchangeWith(each);
            }
        }
    }

    private boolean hasWaited(Duration time) {
        return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(time) >= 0;
    }

    /// Begins to offer and load versions. Before that, the disk may name one that was rolled back meanwhile.
    private synchronized void serve() {
        if (serving.getCount() > 0 && !stopped) {
            states.listen(versions::follow);
            node.units().started();
            serving.countDown();
        }
    }

    private void fetch() throws InterruptedException {
        Thread.sleep(TICK);
        List<NodeId> active = workers.active();
        for (NodeId each : List.copyOf(toMeet)) {
            boolean isWorker = active.contains(each) && !each.equals(workers.self());
            if (isWorker || !node.peersWithAbsent().containsKey(each)) {
                toMeet.remove(each);
            }
            if (isWorker) {
                var _ = exchangeWith(each);
            }
        }
        transfers.tend();
    }

    private void tend() throws InterruptedException {
        Thread.sleep(TICK);
        if (serving.getCount() > 0
                && hasWaited(states.all().isEmpty() ? START : Durations.parse(setting(UnitsLibrary.START_WAIT)))) {
            if (!states.all().isEmpty()) {
                LOG.warn(
                        "HYP-UNIT-011 node {} has no answer from the registers, and serves the units that it knows; they may be outdated",
                        workers.self());
            }
            serve();
        }
        var _ = states.writeUnwritten();
        leases.tend();
        versions.tend();
    }

    /// Compares the states with those of a node soon. The registers may have lost them, or hold a forgery.
    void meet(NodeId peer) {
        toMeet.add(peer);
    }

    /// @return the files that the other worker lacks
    private List<Blob> exchangeWith(NodeId other) throws InterruptedException {
        Reply reply = Requests.replyOf(
                workers.ask(other, UnitFunctionsCalls.exchange(states.all()).within(Requests.QUESTION)));
        reply.states().forEach(states::offer);
        return reply.missing();
    }

    /// Sends files to workers that lack them, because nobody can ask a node that drains.
    void handOver() {
        long until = System.nanoTime() + HAND_OVER.toNanos();
        try {
            for (NodeId each : workers.active().stream()
                    .filter(it -> !it.equals(workers.self()))
                    .limit(2)
                    .toList()) {
                for (int round = 0; round < 2 && System.nanoTime() - until < 0; round++) { // manifests, then files
                    transfers.send(each, exchangeWith(each));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void stop() {
        stopped = true;
        threads.forEach(Thread::interrupt);
        states.close();
        leases.close();
        versions.close();
        folder.close();
    }

    // ---- requests

    Reply state(String name) throws InterruptedException {
        rights.prepare(name);
        return Reply.of(Json.write(states.latest(name)));
    }

    Reply commit(Signed next) throws InterruptedException {
        UnitState wanted = states.verify(next);
        rights.commit(states.latest(wanted.name()), wanted);
        return Reply.of(states.commit(next) ? "" : States.OVERTAKEN);
    }

    /// Reads the next state of a deployed unit, if the caller may change those.
    private UnitState prepared(Signed next) {
        UnitState state = states.verify(next);
        rights.prepare(state.name());
        return state;
    }

    Transfers transfers() {
        return transfers;
    }

    Leases leases() {
        return leases;
    }

    Reply propose(Signed next, String version, NodeId deployer) {
        boolean isTemporary = version.equals(TemporaryUnit.versionOf(deployer));
        UnitState.Version added = (isTemporary ? states.verify(next) : prepared(next)).require(version);
        List<Blob> missing = transfers.expect(added, deployer);
        if (missing.isEmpty()) {
            versions.check(added);
        }
        return new Reply("", "", missing, List.of());
    }

    Reply prepare(Signed next, boolean acceptsChanges) throws InterruptedException {
        UnitState wanted = prepared(next);
        UnitState now = states.latest(wanted.name());
        serve();
        CatalogueSet added = versions.load(now.require(wanted.active()).version());
        if (!acceptsChanges && now.followsActive(wanted.active())) {
            versions.loadedOf(now.active())
                    .ifPresent(active -> new LockCheck(active, added).refuseBreaks(now.active(), wanted.active()));
        }
        return Reply.OK;
    }

    /// Runs a function of the version that is to become active.
    Reply check(Signed next, String function) throws InterruptedException {
        String version = prepared(next).active();
        new TrialCall(new Requests(node.runtime()), version, versions.load(version)).run(function);
        return Reply.OK;
    }

    Reply users(Signed next, String unit) {
        var _ = prepared(next);
        for (UnitPins library : Services.load(UnitPins.class)) {
            library.pinning(node, unit).ifPresent(work -> {
                throw new UnitException("HYP-UNIT-008 " + unit + " cannot be removed: " + work);
            });
        }
        return Reply.of(Integer.toString(versions.users(unit)));
    }

    Reply apply(Signed stored) {
        rights.apply(states.verify(stored));
        states.take(stored);
        transfers.endProposals();
        serve();
        return Reply.of(folder.isTemporary() ? Requests.NO_FOLDER : String.join("; ", states.writeUnwritten()));
    }

    Reply exchange(NodeId caller, List<Signed> theirs) {
        if (!transfers.isWorker(caller)) {
            return Reply.OK;
        }
        theirs.forEach(states::offer);
        return new Reply("", "", transfers.missing(), states.all());
    }

    WorkerStatus status() throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        if (!serving.await(START.toMillis(), TimeUnit.MILLISECONDS)) {
            warnings.add("HYP-UNIT-011 node " + workers.self() + " waits for the registers before it serves units");
        }
        warnings.addAll(states.warnings());
        warnings.addAll(versions.warnings());
        return new WorkerStatus(
                "",
                Stream.concat(
                                versions.copies().stream(),
                                states.untrusted().stream().flatMap(versions::copiesOf))
                        .toList(),
                warnings,
                states.signers(),
                leases.owners());
    }
}
