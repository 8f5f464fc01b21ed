package dev.hypha.blobs.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// The shared values of one node: it assembles the parts, and runs their periodic work. Thread safe.
public final class BlobService implements NodeService {
    private static final Duration TICK = Duration.ofMillis(500);

    private final NodeBridge node;
    private final Workers workers;
    private final BlobFiles files;
    private final Leases leases;
    private final Fetcher fetcher;
    private final Copies copies;
    private final IncomingUploads uploads;
    private final LoadedValues values;
    private final OwnedShares shares;
    private final DeliveryRequests requests;
    private final Deliveries deliveries;
    private final List<Thread> threads;
    private final Set<Lease> suspects = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    /// Starts the service of each node.
    public static final class Provider implements NodeService.Provider {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return BlobsLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices node) {
            BlobService service = new BlobService(NodeBridge.of(node.runtime()));
            service.threads.forEach(Thread::start);
            return service;
        }
    }

    @FunctionalInterface
    private interface Work {
        void run() throws InterruptedException;
    }

    private BlobService(NodeBridge node) {
        this.node = node;
        LongAdder received = new LongAdder();
        workers = new Workers(node);
        files = new BlobFiles(LocalDisk.folder(node.settings(), BlobsLibrary.FOLDER));
        long begun = System.nanoTime();
        leases = new Leases(
                files,
                Long.parseLong(setting(BlobsLibrary.DISK_BYTES)),
                Long.parseLong(setting(BlobsLibrary.CLIENT_BYTES)),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
        requests = new DeliveryRequests(node, leases);
        fetcher = new Fetcher(workers, files, leases, requests, received);
        copies = new Copies(workers, files, leases, fetcher);
        uploads = new IncomingUploads(workers.self(), files, leases, copies, received);
        values = new LoadedValues(node.calls(), files, leases, fetcher, copies);
        shares = new OwnedShares(node, files, leases, Durations.parse(setting(BlobsLibrary.GRACE)));
        deliveries = new Deliveries(node, shares, files, leases, fetcher);
        // Separate threads, because a repair may take minutes.
        threads = List.of(
                every(shares.renewalPeriod(), "renew", shares::renew),
                every(TICK, "expire", this::expire),
                every(TICK, "repair", this::repair));

        ServiceMetrics metrics = node.metrics();
        metrics.provide(BlobsLibrary.STORED.name(), leases::usedBytes);
        metrics.provide(BlobsLibrary.COPIES.name(), () -> leases.all().size());
        metrics.provide(BlobsLibrary.RECEIVED.name(), received::sum);
        metrics.provide(BlobsLibrary.LOADS.name(), values::loads);
        metrics.provide(BlobsLibrary.DAMAGED.name(), copies::damaged);
    }

    /// Returns the service of a runtime's node, and starts it if necessary.
    public static BlobService of(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service(BlobsLibrary.SECTION, BlobService.class);
    }

    private String setting(DeclaredKey key) {
        return node.settings().getOrDefault(key.text(), key.defaultText());
    }

    private Thread every(Duration period, String name, Work work) {
        Runnable loop = () -> {
            try {
                while (!stopped) {
                    Thread.sleep(period);
                    work.run();
                }
            } catch (InterruptedException e) {
                // The node stops.
            } catch (IllegalStateException e) {
                if (!ErrorGuard.isRuntimeClosed(e)) {
                    throw e;
                }
            }
        };
        return Thread.ofVirtual()
                .name("hypha-blobs-" + name)
                .unstarted(ErrorGuard.restarting("the work on shared values", loop));
    }

    private void expire() {
        leases.dropExpired();
        uploads.discardSilent();
    }

    private void repair() throws InterruptedException {
        for (Lease each : List.copyOf(suspects)) {
            suspects.remove(each);
            copies.check(each);
        }
        if (!leases.all().isEmpty()) {
            copies.repair();
        }
    }

    void checkSoon(Lease lease) {
        suspects.add(lease);
    }

    /// The shares that this node owns.
    public OwnedShares shares() {
        return shares;
    }

    /// The values that this node reads.
    public LoadedValues values() {
        return values;
    }

    /// The copies of each active worker.
    public Map<NodeId, Outcome<List<LeaseInfo>>> list() throws InterruptedException {
        return workers.askAll(BlobFunctionsCalls.list());
    }

    /// Ends a value on all workers.
    ///
    /// @param value its key, or its name
    public boolean remove(String value) throws InterruptedException {
        String name = value.contains(":") ? ValueKey.parse(value).name() : value;
        boolean found = false;
        for (var each : workers.askAll(BlobFunctionsCalls.remove(name)).entrySet()) {
            found |= switch (each.getValue()) {
                case Outcome.Success(var had) -> had;
                case Outcome.Failed(var _, var failure) ->
                    throw new SharedValueException("HYP-SHARE-002 node " + each.getKey() + " may still have the value "
                            + name + ": " + failure.message());
            };
        }
        return leases.endNamed(name) || found;
    }

    Leases leases() {
        return leases;
    }

    Copies copies() {
        return copies;
    }

    IncomingUploads uploads() {
        return uploads;
    }

    @Override
    public void received(PeerInfo from, byte[] bytes) {
        DeliveryMessage.of(bytes).ifPresent(message -> {
            if (message.kind() != DeliveryMessage.Kind.WANTED) {
                requests.answered(from.hello().node(), message);
            } else if (from.hello().runsCalls()) {
                deliveries.wanted(from.hello().node(), message.key());
            }
        });
    }

    @Override
    public void connectionsChanged(NodeId peer) {
        fetcher.connectionsChanged();
        copies.connectionsChanged(peer);
    }

    @Override
    public void leave() {
        try {
            if (node.group().size() == 1) { // the nodes of a local runtime end together
                copies.handOver();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        stopped = true;
        threads.forEach(Thread::interrupt);
        leases.all().forEach(Lease::unmap);
        files.close();
    }
}
