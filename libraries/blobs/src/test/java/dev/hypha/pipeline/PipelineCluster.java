package dev.hypha.pipeline;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeIncarnation;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A cluster whose workers have one processor and a folder each.
record PipelineCluster(TestCluster nodes, Path folder) implements AutoCloseable {
    /// Calls avoid a suspected worker, and with the quick times of a test cluster a busy machine is enough for that.
    private static final MembershipOptions PATIENT =
            new MembershipOptions(60_000, 50_000, 3, 40, 3, 120_000, 3, 3, 3_000, 100, 3_600_000, 16 * 1024);

    /// @param keys further keys of the section `blobs`, each after a comma
    static PipelineCluster start(int workers, Path folder, String keys) {
        ClusterSetup setup = (name, node) -> {
            try {
                String text = "{cluster: test, blobs: {folder: '" + folder.resolve(name) + "'" + keys + "}}";
                node.config(ClusterConfig.load(Files.writeString(folder.resolve(name + ".yaml"), text), Map.of()))
                        .membership(PATIENT)
                        .resource(NeedResources.PROCESSORS, 1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return new PipelineCluster(TestCluster.start(workers, ClusterTransport.TCP, 1, setup), folder);
    }

    /// Adds up one of the metrics of pipelines.
    static long sum(List<DistributedRuntime> workers, String metric) {
        return workers.stream()
                .mapToLong(each -> NodeBridge.of(each)
                        .metrics()
                        .read("hypha.blobs.pipeline." + metric)
                        .getOrDefault("", 0L))
                .sum();
    }

    List<DistributedRuntime> workers() {
        return nodes.runtimes().stream().filter(each -> each.self().runsCalls()).toList();
    }

    long sum(String metric) {
        return sum(workers(), metric);
    }

    /// Its calls stay at their values, however slow the machine is.
    Pipeline pipeline() {
        return new Pipeline(nodes.client(), Duration.ofHours(1));
    }

    /// Kills a worker, and waits until the client has a new one of that name.
    void replace(String worker) {
        NodeId id = new NodeId(worker);
        Optional<NodeIncarnation> before = nodes.client().incarnationOf(id);
        nodes.kill(worker);
        nodes.restart(worker);
        Await.value(() -> nodes.client().incarnationOf(id), now -> now.isPresent() && !now.equals(before));
    }

    List<Path> files(String worker) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(worker))) {
            return all.filter(each -> Files.isRegularFile(each) && !each.endsWith("lock"))
                    .toList();
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
