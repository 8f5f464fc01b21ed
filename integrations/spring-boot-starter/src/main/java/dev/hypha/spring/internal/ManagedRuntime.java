package dev.hypha.spring.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.NodeIncarnation;
import dev.hypha.NodeInfo;
import dev.hypha.TaskId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.NodeServices;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spring.HyphaRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/// The bean that stands for the node. It exists before the node does, because the node needs the beans of functions,
/// and these may need the runtime.
public final class ManagedRuntime implements HyphaRuntime, SmartLifecycle, NodeServices.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);
    private static final Duration LOOK = Duration.ofMillis(20);

    private final NodeLauncher launcher;
    private final NodeReadiness readiness;
    private final HyphaSettings settings;
    private final ApplicationEventPublisher events;
    /// It stays after the stop: functions use it while it drains, and then it refuses calls itself.
    private volatile @Nullable DistributedRuntime node;
    /// Present from the start until the stop begins.
    private volatile @Nullable BackgroundLoop log;
    /// Complete except while the node is being launched.
    private volatile CompletableFuture<Boolean> launched = CompletableFuture.completedFuture(true);

    private volatile Optional<StoreProblem> storeProblem = Optional.empty();

    /// Why the store of durable calls cannot be used.
    ///
    /// @param ofSetUp false for an outage, which must not take all replicas out of service at once
    record StoreProblem(String text, boolean ofSetUp) {}

    /// Starts nothing yet.
    public ManagedRuntime(
            NodeLauncher launcher, NodeReadiness readiness, HyphaSettings settings, ApplicationEventPublisher events) {
        this.launcher = launcher;
        this.readiness = readiness;
        this.settings = settings;
        this.events = events;
    }

    @Override
    public synchronized void start() {
        if (isRunning()) {
            return;
        }
        launched = new CompletableFuture<>();
        try {
            node = launcher.launch();
        } finally {
            launched.complete(true);
        }
        // This thread also keeps the JVM of a worker alive, which may have no web server to do so.
        boolean worker = cluster().isPresent() && self().runsCalls();
        log = ReadinessLog.start(this, Thread.ofPlatform().daemon(!worker).name("hypha-readiness"));
        LOG.info(
                "node {} has started {}",
                self().id(),
                cluster().map(ManagedRuntime::role).orElse("in mode local"));
        cluster().ifPresent(this::breakWhenLeft);
        if (settings.failFast()) {
            awaitReady(settings.config().network().connectTimeout());
        }
    }

    private static String role(ClusterRuntime cluster) {
        return "in cluster " + cluster.cluster()
                + cluster.endpoint().map(at -> " at " + at).orElse(" as a client");
    }

    /// A node that an operator has drained cannot return, so the process should be replaced.
    private void breakWhenLeft(ClusterRuntime cluster) {
        var unusedStage = cluster.left().thenRun(() -> {
            if (isRunning()) {
                AvailabilityChangeEvent.publish(events, this, LivenessState.BROKEN);
            }
        });
    }

    private void awaitReady(Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        for (Optional<String> reason = whyNotReady(); reason.isPresent(); reason = whyNotReady()) {
            if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
                stop();
                throw new StartRefusal(
                        "HYP-BOOT-004 not ready within " + timeout.toMillis() + " ms: " + reason.get(),
                        "start the other nodes, raise hypha.connect-timeout, or remove hypha.fail-fast");
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    /// Blocks for the whole drain. Otherwise Spring's timeout for a phase could end it before `drain-timeout` does.
    @Override
    public synchronized void stop() {
        @Nullable BackgroundLoop logging = log;
        if (logging != null) {
            log = null;
            logging.close();
            started().close();
        }
    }

    @Override
    public void close() {
        stop();
    }

    @Override
    public boolean isRunning() {
        return log != null;
    }

    /// Spring pauses the cached contexts of tests. A node cannot pause; it can only leave.
    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    private DistributedRuntime started() {
        if (!launched.isDone() && TaskBinding.CURRENT.isBound()) {
            launched.join(); // a call has arrived between the node's listening and the end of its start
        }
        @Nullable DistributedRuntime current = node;
        if (current == null) {
            throw new IllegalStateException("HYP-BOOT-003 the runtime is used before its node has started;"
                    + " move the use from the constructor, @Bean or @PostConstruct method to an ApplicationRunner");
        }
        return current;
    }

    @Override
    public Optional<ClusterRuntime> cluster() {
        return started() instanceof ClusterRuntime cluster ? Optional.of(cluster) : Optional.empty();
    }

    @Override
    public Optional<String> whyNotReady() {
        @Nullable DistributedRuntime current = node;
        return current == null
                ? Optional.of("the node has not started")
                : readiness
                        .whyNot(current)
                        .or(() -> storeProblem.filter(StoreProblem::ofSetUp).map(StoreProblem::text));
    }

    void reportStore(Optional<StoreProblem> problem) {
        storeProblem = problem;
    }

    /// Explains why a node is not ready, or cannot reach its store of durable calls.
    public static Optional<String> whyUnhealthy(HyphaRuntime runtime) {
        return runtime.whyNotReady()
                .or(() -> runtime instanceof ManagedRuntime own
                        ? own.storeProblem.map(StoreProblem::text)
                        : Optional.empty());
    }

    @Override
    public <R> JoinHandle<R> spawn(Call<R> call) {
        return started().spawn(call);
    }

    @Override
    public TaskId detach(Call<?> call) {
        return started().detach(call);
    }

    @Override
    public <R> JoinScope<R> scope(int window) {
        return started().scope(window);
    }

    @Override
    public <R> JoinScope<R> scope() {
        return started().scope();
    }

    @Override
    public Explanation explain(Call<?> call) {
        return started().explain(call);
    }

    @Override
    public ExecutorService executor() {
        return started().executor();
    }

    @Override
    public NodeInfo self() {
        return started().self();
    }

    @Override
    public List<NodeInfo> nodes() {
        return started().nodes();
    }

    @Override
    public Optional<NodeIncarnation> incarnationOf(NodeId id) {
        return started().incarnationOf(id);
    }

    @Override
    public NodeServices services() {
        return NodeServices.of(started());
    }
}
