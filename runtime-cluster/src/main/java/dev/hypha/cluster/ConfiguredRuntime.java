package dev.hypha.cluster;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.NodeServices;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.spi.RuntimeProvider;
import dev.hypha.spi.internal.Libraries;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The provider that [DistributedRuntime#open] finds. It starts local or clustered nodes, depending on the
/// configuration file.
public final class ConfiguredRuntime implements RuntimeProvider {
    /// For [java.util.ServiceLoader].
    public ConfiguredRuntime() {}

    @Override
    public DistributedRuntime start(Path file) {
        return start(ClusterConfig.load(file));
    }

    @Override
    public DistributedRuntime start() {
        return start(ClusterConfig.ofEnvironment(System.getenv()));
    }

    static DistributedRuntime start(ClusterConfig config) {
        return start(config, _ -> {}, _ -> {});
    }

    /// Starts the runtime that a configuration describes, after the program has added to the builder of its mode.
    ///
    /// @param config the configuration
    /// @param local changes the builder in mode `local`
    /// @param cluster changes the builder in mode `cluster`
    /// @return the runtime, to be closed
    public static DistributedRuntime start(
            ClusterConfig config, Consumer<LocalRuntimeBuilder> local, Consumer<ClusterRuntimeBuilder> cluster) {
        return switch (config.mode()) {
            case LOCAL -> startLocal(config, local);
            case CLUSTER -> {
                ClusterRuntimeBuilder builder = ClusterRuntime.builder().config(config);
                cluster.accept(builder);
                yield builder.start();
            }
        };
    }

    /// Gives all logical nodes the node's labels, taints and resources, so that placements have the same effect.
    private static LocalRuntime startLocal(ClusterConfig config, Consumer<LocalRuntimeBuilder> change) {
        LocalRuntimeBuilder builder = LocalRuntime.builder()
                .options(config.options())
                .slowStart(config.slowStart())
                .logContextKeys(config.logContextKeys().toArray(String[]::new))
                .transport(config.local().transport())
                .observation(config.observation().forListeners());
        if (config.closeOnShutdown()) {
            builder.closeOnShutdown();
        }
        config.settings().forEach(builder::setting);
        if (config.nodeSetups()) {
            builder.setupsOnClassPath();
        }
        config.checkpoints()
                .store()
                .ifPresent(
                        kind -> builder.checkpoints(kind, config.checkpoints().options()));
        for (String name : localNames(config)) {
            builder.node(name, node -> {
                config.identity().labels().forEach(node::label);
                config.identity().taints().forEach(node::taint);
                config.identity().resources().forEach(node::resource);
            });
        }
        change.accept(builder);
        LocalSections.warnOfUnused(config);
        Libraries.prepare(config.observation().forServices());
        return withLibraries(builder.start(), config);
    }

    /// Passes the sections of libraries to all nodes, and starts their services on the first. Coordination starts on
    /// first use, because a program need not have its jar.
    private static LocalRuntime withLibraries(LocalRuntime runtime, ClusterConfig config) {
        Map<String, String> settings = new HashMap<>(config.observation().forServices());
        settings.keySet().removeIf(key -> key.startsWith(CoordinationReader.PREFIX));
        List<String> sections = settings.keySet().stream()
                .map(key -> key.substring(0, key.indexOf('.')))
                .distinct()
                .sorted()
                .toList();
        try {
            settings.putAll(LocalSections.coordination(
                    config, runtime.services().environment().settings()));
            for (NodeInfo node : runtime.nodes()) {
                NodeServices.of(runtime.node(node.id())).configure(NodeServices.Environment.local(settings));
            }
            sections.forEach(name -> runtime.services().get(name).ready(runtime));
        } catch (RuntimeException e) {
            runtime.close();
            throw e;
        }
        return runtime;
    }

    private static List<String> localNames(ClusterConfig config) {
        int count = config.local().nodes();
        Optional<String> name = config.identity().node().map(NodeId::name);
        return count == 1
                ? List.of(name.orElse("local"))
                : IntStream.rangeClosed(1, count)
                        .mapToObj(i -> name.orElse("node") + "-" + i)
                        .toList();
    }
}
