package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A cluster whose workers have one slot and a folder each.
record Nodes(TestCluster cluster, Path folder) implements AutoCloseable {
    /// For tests that count calls or bytes, and lose no node. A test cluster takes a short stall for a death.
    static final ClusterSetup PATIENT = (_, node) -> node.membership(MembershipOptions.DEFAULT);

    /// @param keys further keys of the section, each after a comma
    static Nodes start(int workers, Path folder, String keys) {
        return start(workers, folder, keys, new ClusterSetup.None());
    }

    static Nodes start(int workers, Path folder, String keys, ClusterSetup more) {
        return new Nodes(
                TestCluster.start(workers, ClusterTransport.TCP, 1, (name, node) -> {
                    try {
                        String text = "{cluster: test, blobs: {folder: '" + folder.resolve(name) + "'" + keys + "}}";
                        node.config(ClusterConfig.load(
                                        Files.writeString(folder.resolve(name + ".yaml"), text), Map.of()))
                                .options(NodeOptions.DEFAULT.withConcurrency(1));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    more.configure(name, node);
                }),
                folder);
    }

    Sharing sharing() {
        return Sharing.of(cluster.client());
    }

    <R> R run(String worker, Call<R> call) throws InterruptedException {
        return cluster.client()
                .spawn(call.on(Placement.onNode(new NodeId(worker))))
                .join();
    }

    void assertFails(String worker, Call<?> call, String part) {
        String message =
                assertThrows(CallFailedException.class, () -> run(worker, call)).getMessage();
        assertTrue(message.contains(part), message);
    }

    /// The workers that keep a value, as the first living worker sees them.
    List<String> keepers() throws InterruptedException {
        return Sharing.of(cluster.runtimes().getFirst()).list().copies().stream()
                .filter(SharedCopies.Copy::kept)
                .map(copy -> copy.node().name())
                .toList();
    }

    /// A worker that is not among some.
    String other(List<String> workers) {
        return cluster.workers().stream()
                .filter(each -> !workers.contains(each))
                .findFirst()
                .orElseThrow();
    }

    long metric(String node, String name) {
        return NodeBridge.of(cluster.runtime(node))
                .metrics()
                .read("hypha.blobs." + name)
                .getOrDefault("", 0L);
    }

    List<Path> blobs(String node) {
        return FileListing.below(folder.resolve(node))
                .filter(each -> !each.endsWith("lock"))
                .toList();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
