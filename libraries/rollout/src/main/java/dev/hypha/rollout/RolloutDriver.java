package dev.hypha.rollout;

import dev.hypha.DistributedRuntime;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Subscription;
import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.internal.AllowList;
import dev.hypha.rollout.internal.DriverContext;
import dev.hypha.rollout.internal.ExtensionRegistry;
import dev.hypha.rollout.internal.PlanReader;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.TaskCheckpoints;
import dev.hypha.rollout.spi.RolloutExtension;
import dev.hypha.spi.internal.Services;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Makes a node a candidate for running plans. One candidate of the cluster is elected; when it dies or pauses, the
/// next one continues all tasks from their stored state. `rollout.drive` in a node's configuration does the same.
///
/// ```java
/// RolloutDriver driver = RolloutDriver.builder(runtime)
///         .checkpoints(FileCheckpointStore.open(Path.of("/shared/checkpoints")))
///         .allow("https://*.shop.internal")
///         .setting("health.path", "/actuator/info")
///         .start();
/// ```
public final class RolloutDriver implements AutoCloseable {
    private final ExtensionRegistry registry;
    private final Map<String, String> settings;
    private final RolloutService service;
    private volatile Subscription candidacy = () -> {};

    private RolloutDriver(ExtensionRegistry registry, Map<String, String> settings, RolloutService service) {
        this.registry = registry;
        this.settings = settings;
        this.service = service;
    }

    /// Describes a driver.
    ///
    /// @param runtime a local runtime, or a node of a cluster with coordination; the driver ends with it
    /// @return a builder
    public static Builder builder(DistributedRuntime runtime) {
        return new Builder(runtime);
    }

    PlanReader.Checked check(Plan plan, String suffix, boolean preview) {
        PlanReader.Checked checked = new PlanReader(registry).read(plan.text(), suffix, settings);
        return preview ? checked.withPreview(registry, suffix.equals(Submission.WITH_SECRETS)) : checked;
    }

    /// Interrupts the running steps, and lets the next candidate continue.
    @Override
    public void close() {
        service.remove(this);
        candidacy.close();
    }

    /// The settings of a driver. All drivers of a cluster should have the same.
    public static final class Builder {
        private final DistributedRuntime runtime;
        private final List<String> allowed = new ArrayList<>();
        private final Map<String, String> settings = new HashMap<>();
        private final List<RolloutExtension> extensions = new ArrayList<>();
        private Optional<CheckpointStore> store;
        private Optional<Path> token = Optional.empty();
        private Duration takeover = Duration.ofSeconds(8);

        private Builder(DistributedRuntime runtime) {
            this.runtime = runtime;
            this.store = switch (runtime) {
                case ClusterRuntime cluster -> cluster.checkpointStore();
                case LocalRuntime local -> local.checkpointStore().or(() -> Optional.of(new MemoryCheckpointStore()));
                default -> Optional.empty();
            };
        }

        /// Sets the store for checkpoints and snapshots, which all drivers must share. The driver does not
        /// close it.
        ///
        /// @param shared by default the runtime's store, or memory in a local runtime without one
        /// @return this
        public Builder checkpoints(CheckpointStore shared) {
            store = Optional.of(shared);
            return this;
        }

        /// Allows the built-in steps and checks to use something. By default they may use nothing.
        ///
        /// @param patterns such as `http://10.0.0.*`, `/etc/tenants`, `function:shop.*`,
        ///     `token:/run/secrets/health` or `nodes`
        /// @return this
        public Builder allow(String... patterns) {
            allowed.addAll(List.of(patterns));
            return this;
        }

        /// Sets a value of the application. Each plan gets a copy, which its own and its tenants' settings
        /// override.
        ///
        /// @param name such as `health.path`
        /// @param value its value
        /// @return this
        public Builder setting(String name, String value) {
            settings.put(name, value);
            return this;
        }

        /// Sets the bearer token for configuration over HTTP. Every allowed address may receive it.
        ///
        /// @param file read for each request
        /// @return this
        public Builder tokenFile(Path file) {
            token = Optional.of(file);
            return this;
        }

        /// Sets how long a driver may be silent before the next one takes over.
        ///
        /// @param ttl 8 s by default
        /// @return this
        public Builder takeover(Duration ttl) {
            takeover = ttl;
            return this;
        }

        /// Adds steps, checks, stores or factories, after those on the class path.
        ///
        /// @param extension registers them
        /// @return this
        public Builder extension(RolloutExtension extension) {
            extensions.add(extension);
            return this;
        }

        /// Runs for leader.
        ///
        /// @return the driver
        /// @throws IllegalStateException if there is no store, or the node already has a driver
        public RolloutDriver start() {
            CheckpointStore shared = store.orElseThrow(
                    () -> new IllegalStateException(
                            "HYP-CONF-004 a driver of rollouts needs a checkpoint store that all drivers share; set checkpoint.store"));
            ExtensionRegistry registry = new ExtensionRegistry(runtime, new AllowList(allowed), token);
            Services.load(RolloutExtension.class).forEach(each -> each.extend(registry));
            extensions.forEach(each -> each.extend(registry));
            RolloutService service = RolloutService.of(runtime);
            RolloutDriver driver = new RolloutDriver(registry, Map.copyOf(settings), service);
            service.add(driver);
            DriverContext context = new DriverContext(
                    runtime,
                    new PlanStore(Coordination.of(runtime)),
                    registry,
                    new TaskCheckpoints(shared),
                    service.metrics());
            try {
                driver.candidacy = context.runForLeader(takeover);
            } catch (RuntimeException e) {
                driver.close();
                throw e;
            }
            return driver;
        }
    }
}
