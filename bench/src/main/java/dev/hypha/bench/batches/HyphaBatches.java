package dev.hypha.bench.batches;

import dev.hypha.DistributedRuntime;
import dev.hypha.Explanation;
import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Hypha's workers with their default settings, and a client that spawns plain calls.
final class HyphaBatches implements BatchSystem {
    private @Nullable DistributedRuntime runtime;

    @Override
    public String name() {
        return "hypha";
    }

    @Override
    public List<String> jvmOptions() {
        return List.of();
    }

    @Override
    public void serve(int port, int firstPort) {
        runtime = ClusterRuntime.builder()
                .cluster("bench")
                .node("worker-" + port)
                .listen(endpoint(port))
                .start();
    }

    @Override
    public void connect(List<Integer> ports) throws InterruptedException {
        DistributedRuntime client = ClusterRuntime.builder()
                .cluster("bench")
                .client()
                .peers(ports.stream().map(HyphaBatches::endpoint).toArray(String[]::new))
                .connectTimeout(Duration.ofMinutes(1))
                .start();
        while (workers(client) < ports.size()) {
            Thread.sleep(10);
        }
        runtime = client;
    }

    private static long workers(DistributedRuntime client) {
        return client.explain(HashingCalls.hash(0, 0)).verdicts().stream()
                .filter(Explanation.Verdict::admitted)
                .count();
    }

    private static String endpoint(int port) {
        return "tcp://127.0.0.1:" + port;
    }

    @Override
    public Future<Long> hash(int seed, int units) {
        return Objects.requireNonNull(runtime)
                .spawn(HashingCalls.hash(seed, units))
                .asStage()
                .toCompletableFuture();
    }
}
