package dev.hypha.testkit.coordination;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.coordination.Coordination;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// The [CoordinationContract] on three workers of this JVM whose log is in a shared store.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SharedStoreCoordinationContract extends CoordinationContract {
    private final List<ClusterRuntime> nodes = new ArrayList<>();

    /// For subclasses.
    protected SharedStoreCoordinationContract() {}

    /// Starts the store, and returns the keys that select it, without `coordination.`.
    protected abstract Map<String, String> startStore(Path folder) throws Exception;

    @BeforeAll
    void startNodes(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>(startStore(folder));
        settings.putAll(Map.of("groups", "2", "proposal-timeout", "60s", "snapshot-bytes", "100000"));
        for (String name : List.of("a", "b", "c")) {
            add(ClusterRuntime.builder().node(name).listen("tcp://127.0.0.1:0").coordination(settings));
        }
        add(ClusterRuntime.builder().node("client").client());
    }

    private void add(ClusterRuntimeBuilder builder) {
        nodes.add(builder.peers(
                        nodes.stream().flatMap(node -> node.endpoint().stream()).toList())
                .start());
    }

    @AfterAll
    void stopNodes() {
        nodes.forEach(ClusterRuntime::kill);
    }

    @Override
    protected int votesNeeded(int replicas) {
        return 1;
    }

    @Override
    protected Coordination here() {
        return Coordination.of(nodes.getFirst());
    }

    @Override
    protected Coordination there() {
        return Coordination.of(nodes.getLast()).within(Duration.ofMinutes(1));
    }
}
