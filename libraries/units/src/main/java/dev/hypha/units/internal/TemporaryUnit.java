package dev.hypha.units.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.security.internal.Ed25519;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Digest;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The code of one `hypha run` on a running cluster. It gives the code to each worker, also to those that join or
/// restart later, and fetches what the code prints. Workers keep it while this client is connected ([Leases]).
public final class TemporaryUnit implements AutoCloseable {
    static final String PREFIX = "run-";
    static final String VERSION = ":1";

    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(10);
    private static final Duration LAST_ANSWER = Duration.ofSeconds(5);

    private final Requests requests;
    private final String version;
    private final Bundle bundle;
    private final Signed signed;
    private final Deployer deployer;
    private final Listener listener;
    private final Map<NodeId, Worker> workers = new ConcurrentHashMap<>();
    private final BackgroundLoop search = new BackgroundLoop("hypha-run-workers", this::findWorkers);
    private volatile boolean closing;

    /// Is called on a thread for each worker.
    public interface Listener {
        /// The unit's code has printed on a worker.
        void printed(NodeId worker, OutputBuffer.Printed output);

        /// A worker has the code.
        ///
        /// @param defaults its zone and locale; empty if its release does not tell them
        void loaded(NodeId worker, String defaults);

        /// A worker does not take the code.
        void refused(NodeId worker, String why);
    }

    /// Signs jars as the unit of a client, whose name must be random.
    public TemporaryUnit(DistributedRuntime client, List<Path> jars, KeyPair key, Listener listener) {
        this.listener = listener;
        requests = new Requests(client);
        version = versionOf(client.self().id());
        bundle = Bundle.read(
                "java",
                jars.stream()
                        .map(jar -> Map.entry(String.valueOf(jar.getFileName()), jar))
                        .toList(),
                Map.of(),
                Map.of());
        Function<String, Signed> signing = state ->
                Signed.of(state, Ed25519.text(key.getPublic()), bytes -> Ed25519.sign(key.getPrivate(), bytes));
        deployer = new Deployer(requests, signing, _ -> {});
        signed = signing.apply(Json.write(UnitState.first(NodeBridge.of(client).cluster(), UnitNames.nameOf(version))
                .deploying(new UnitState.Version(
                        version, bundle.manifest(), Instant.now().getEpochSecond()))
                .activating(version)));
    }

    static String versionOf(NodeId owner) {
        return PREFIX + Digest.of(UTF_8.encode(owner.name())).substring(0, 20) + VERSION;
    }

    /// What calls name to run in this unit.
    public String version() {
        return version;
    }

    /// Waits until each present worker has loaded or refused the code.
    ///
    /// @return whether any has loaded it
    public boolean start() throws InterruptedException {
        var _ = findWorkers();
        for (Worker each : workers.values()) {
            each.answered.await();
        }
        search.start();
        return workers.values().stream().anyMatch(each -> each.isLeased);
    }

    private Duration findWorkers() {
        for (NodeId id : requests.workers()) {
            if (!workers.containsKey(id)) {
                Worker found = new Worker(id);
                workers.put(id, found);
                found.loop.start();
            }
        }
        return PERIOD;
    }

    /// Fetches the last output, and ends the unit.
    @Override
    public void close() {
        closing = true;
        search.close();
        workers.values().forEach(each -> each.loop.wake());
        CompletableFuture.allOf(workers.values().stream()
                        .filter(each -> each.isLeased)
                        .map(each -> each.ended)
                        .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, LAST_ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        workers.values().forEach(each -> each.loop.close());
        bundle.close();
    }

    /// Each has its own thread, so that one that hangs holds up no other.
    private final class Worker {
        final NodeId id;
        final BackgroundLoop loop = new BackgroundLoop("hypha-run-unit", this::attend);
        final CountDownLatch answered = new CountDownLatch(1);
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        volatile boolean isLeased;
        private String refusal = "";

        Worker(NodeId id) {
            this.id = id;
        }

        private Duration attend() throws InterruptedException {
            boolean isLast = closing;
            try {
                if (!requests.workers().contains(id)) {
                    workers.remove(id);
                    isLast = true;
                } else if (isLeased) {
                    fetchOutput(isLast);
                } else if (!isLast && !lease()) {
                    return AFTER_REFUSAL;
                }
                return isLast ? BackgroundLoop.END : PERIOD;
            } finally {
                answered.countDown();
                if (isLast) {
                    ended.complete(true);
                }
            }
        }

        private boolean lease() throws InterruptedException {
            Reply reply = deployer.uploadTo(id, signed, version, bundle);
            if (!reply.isRefusal()) {
                reply = Requests.replyOf(
                        requests.start(id, UnitFunctionsCalls.lease(signed).within(Deployer.LOADING)));
            }
            isLeased = !reply.isRefusal();
            if (reply.refusal().startsWith(Leases.ENDED)) {
                closing = true; // also for the workers that have missed it, or that join later
            }
            if (isLeased) {
                listener.loaded(id, reply.text());
            } else if (!reply.refusal().equals(refusal)) {
                listener.refused(id, reply.refusal());
            }
            refusal = reply.refusal();
            return isLeased;
        }

        private void fetchOutput(boolean isLast) throws InterruptedException {
            Call<Leases.Output> call = UnitFunctionsCalls.output(isLast).within(Requests.QUESTION);
            if (requests.start(id, call).outcome() instanceof Outcome.Success(var output)) {
                listener.printed(id, new OutputBuffer.Printed(output.lines(), output.dropped()));
                isLeased = output.isLeased();
            }
        }
    }
}
