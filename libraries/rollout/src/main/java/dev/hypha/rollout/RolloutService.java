package dev.hypha.rollout;

import dev.hypha.DistributedRuntime;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.coordination.Coordination;
import dev.hypha.core.NodeService;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.rollout.internal.DriverMetrics;
import dev.hypha.rollout.internal.PlanStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the driver of a node, and starts one if the configuration says so.
final class RolloutService implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutDriver.class);
    private static final String SETTINGS = "rollout.settings.";

    private final NodeBridge node;
    private final DriverMetrics metrics = new DriverMetrics();
    private final AtomicReference<@Nullable RolloutDriver> driver = new AtomicReference<>();

    RolloutService(NodeBridge node) {
        this.node = node;
    }

    static RolloutService of(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service(PlanStore.SPACE, RolloutService.class);
    }

    Optional<RolloutDriver> driver() {
        return Optional.ofNullable(driver.get());
    }

    DriverMetrics metrics() {
        return metrics;
    }

    void add(RolloutDriver started) {
        if (!driver.compareAndSet(null, started)) {
            throw new IllegalStateException(
                    "HYP-CONF-004 this node already has a driver of rollouts; remove rollout.drive, or the second builder");
        }
        metrics.register(node.metrics());
    }

    void remove(RolloutDriver closed) {
        driver.compareAndSet(closed, null);
    }

    @Override
    public void ready(DistributedRuntime runtime) {
        RolloutDriver.Builder builder = RolloutDriver.builder(runtime);
        node.settings().forEach((key, value) -> {
            switch (key) {
                case "rollout.allow" ->
                    Stream.of(value.split(",")).filter(each -> !each.isEmpty()).forEach(builder::allow);
                case "rollout.takeover" -> builder.takeover(Duration.parse(value));
                case "rollout.token-file" -> builder.tokenFile(Path.of(value));
                case "rollout.store" -> warnAbout(value, runtime);
                case String other
                when other.startsWith(SETTINGS) -> builder.setting(other.substring(SETTINGS.length()), value);
                default -> {}
            }
        });
        builder.start();
    }

    private static void warnAbout(String store, DistributedRuntime runtime) {
        if (store.equals("redis")) {
            LOG.warn(
                    "rollouts keep their snapshots in Redis: without 'appendfsync always' it may lose them, and then a rollback fails");
        } else if (Coordination.isReplicated(runtime)
                && !CheckpointStores.provider(store).isShared()) {
            LOG.warn(
                    "rollouts keep their snapshots in the store '{}', which no other node can read: another driver cannot roll them back",
                    store);
        }
    }

    @Override
    public void leave() {
        stop();
    }

    @Override
    public void stop() {
        driver().ifPresent(RolloutDriver::close);
    }
}
