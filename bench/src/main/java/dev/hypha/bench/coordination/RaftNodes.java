package dev.hypha.bench.coordination;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.ratis.util.FileUtils;

/// The Raft nodes `a`, `b` and `c` in this JVM, with default settings and a temporary folder.
final class RaftNodes implements AutoCloseable {
    private final Path folder = Files.createTempDirectory("hypha-bench");
    private final Map<String, ClusterRuntime> nodes = new ConcurrentSkipListMap<>();

    RaftNodes() throws IOException {
        startAll();
    }

    Path folder() {
        return folder;
    }

    ClusterRuntime get(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    /// Starts the nodes that do not run.
    void startAll() {
        for (String name : List.of("a", "b", "c")) {
            if (!nodes.containsKey(name)) {
                nodes.put(
                        name,
                        ClusterRuntime.builder()
                                .node(name)
                                .listen("tcp://127.0.0.1:0")
                                .peers(endpoints())
                                .coordination(Map.of(
                                        "algorithm",
                                        "raft",
                                        "members",
                                        "a,b,c",
                                        "folder",
                                        folder.resolve(name).toString()))
                                .start());
            }
        }
    }

    List<Endpoint> endpoints() {
        return nodes.values().stream().flatMap(node -> node.endpoint().stream()).toList();
    }

    void kill(String name) {
        Objects.requireNonNull(nodes.remove(name)).kill();
    }

    void killAll() {
        List.copyOf(nodes.keySet()).forEach(this::kill);
    }

    @Override
    public void close() throws IOException {
        killAll();
        FileUtils.deleteFully(folder);
    }
}
