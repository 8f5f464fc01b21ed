package shop;

import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;

/// A node of either state in the JVM of the tests.
public class Worker implements AutoCloseable {
    private final ClusterRuntime runtime;

    public Worker(String name, String[] peers) throws Exception {
        runtime = ClusterRuntime.builder()
                .cluster("shop")
                .node(name)
                .listen("tcp://127.0.0.1:0")
                .peers(peers)
                .connectTimeout(Duration.ofMinutes(2))
                .start();
    }

    public String endpoint() {
        return runtime.endpoint().orElseThrow().toString();
    }

    public boolean sees(String name) {
        return runtime.nodes().stream()
                .anyMatch(node -> node.id().name().equals(name) && node.state() == NodeInfo.State.ACTIVE);
    }

    @Override
    public void close() {
        runtime.close();
    }
}
