package dev.hypha.coordination.ratis;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.CoordinationService;
import dev.hypha.coordination.internal.server.Server;
import dev.hypha.testkit.cluster.ClusterSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Raft nodes within the test's JVM, which find each other without a list of members.
final class JvmCluster implements AutoCloseable {
    final Map<String, ClusterRuntime> nodes = new LinkedHashMap<>();
    private final Path folder;
    private final ClusterSetup setup;

    JvmCluster(Path folder, ClusterSetup setup) {
        this.folder = folder;
        this.setup = setup;
    }

    ClusterRuntime start(String name, String... more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "algorithm",
                "raft",
                "expect",
                "3",
                "election-timeout",
                "500ms",
                "proposal-timeout",
                "60s",
                "folder",
                folder.resolve(name).toString()));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return add(name, ClusterRuntime.builder().listen("tcp://127.0.0.1:0").coordination(settings));
    }

    Coordination client(String name) {
        return Coordination.of(add(name, ClusterRuntime.builder().client())).within(Duration.ofMinutes(1));
    }

    private ClusterRuntime add(String name, ClusterRuntimeBuilder builder) {
        setup.configure(
                name,
                builder.node(name)
                        .peers(nodes.values().stream()
                                .flatMap(node -> node.endpoint().stream())
                                .toList()));
        nodes.put(name, builder.start());
        return nodes.get(name);
    }

    static Server serverOf(ClusterRuntime node) {
        return ((CoordinationService) node.services().get("coordination"))
                .server()
                .orElseThrow();
    }

    @Override
    public void close() {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            nodes.values().forEach(node -> threads.execute(node::kill));
        }
    }
}
