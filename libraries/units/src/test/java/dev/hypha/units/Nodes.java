package dev.hypha.units;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import shop.Shop;
import shop.ShopCalls;

/// A cluster whose workers trust a key, and keep units in a folder each.
record Nodes(TestCluster cluster, DeployKey key, Path folder) implements AutoCloseable {
    static final Shop.Order ORDER = new Shop.Order("tea", List.of(1, 2));

    static Nodes start(int workers, Path folder) {
        return start(workers, folder, "", new ClusterSetup.None());
    }

    /// @param keys further keys of the section, each after a comma
    static Nodes start(int workers, Path folder, String keys, ClusterSetup more) {
        DeployKey key = DeployKey.generate();
        return new Nodes(
                TestCluster.start(workers, ClusterTransport.TCP, 1, (name, node) -> {
                    configure(
                            node,
                            folder.resolve(name + ".yaml"),
                            "units: {trusted-keys: ['" + key.publicKey() + "'], folder: '" + folder.resolve(name) + "'"
                                    + keys + "}");
                    more.configure(name, node);
                }),
                key,
                folder);
    }

    static void configure(ClusterRuntimeBuilder node, Path file, String sections) {
        try {
            node.config(ClusterConfig.load(Files.writeString(file, "{cluster: test, " + sections + "}"), Map.of()))
                    .coordination(Map.of("algorithm", "single", "members", TestCluster.CLIENT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Units units() {
        return Units.of(cluster.client());
    }

    void deploy(String version) throws InterruptedException {
        units().deploy(Deployment.of("shop:" + version, ShopBuild.of(version)), key);
    }

    void activate(String version) throws InterruptedException {
        deploy(version);
        units().activate("shop:" + version, key);
    }

    <R> R run(Call<R> call) throws InterruptedException {
        return cluster.client().spawn(call).join();
    }

    <R> R run(String worker, Call<R> call) throws InterruptedException {
        return run(call.on(Placement.onNode(new NodeId(worker))));
    }

    /// The version that answers on a worker.
    String version(String worker, String unit) throws InterruptedException {
        return run(worker, ShopCalls.quote(ORDER).in(unit)).version();
    }

    void assertServes(String version) throws InterruptedException {
        for (DistributedRuntime each : cluster.runtimes()) {
            assertEquals(version, version(each.self().id().name(), "shop"));
        }
    }

    void assertFails(Call<?> call, String... parts) {
        assertHas(assertThrows(CallFailedException.class, () -> run(call)).getMessage(), parts);
    }

    static void assertRefused(Executable change, String... parts) {
        assertHas(assertThrows(UnitException.class, change).getMessage(), parts);
    }

    List<String> states(String version) throws InterruptedException {
        return units().list().copies().stream()
                .filter(each -> each.version().equals(version))
                .map(UnitCopy::state)
                .toList();
    }

    List<Path> files(String worker) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(worker))) {
            return all.filter(each -> each.getParent().endsWith("files")).toList();
        } catch (UncheckedIOException e) {
            return files(worker); // one was deleted meanwhile
        }
    }

    @Override
    public void close() {
        cluster.close();
    }

    String warnings() throws InterruptedException {
        return String.join("\n", units().list().warnings());
    }

    void restart(String worker) throws InterruptedException {
        cluster.kill(worker);
        cluster.restart(worker);
        cluster.awaitConnected();
    }
}
