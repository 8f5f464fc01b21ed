package dev.hypha.bench.network;

import dev.hypha.DistributedRuntime;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.membership.MembershipOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Hypha's workers, which declare their processors, and a client.
final class HyphaSleeps implements SleepSystem {
    /// How the client spawns a batch.
    enum Style {
        LOOP,
        SCOPE
    }

    private final Style style;
    private @Nullable DistributedRuntime runtime;

    HyphaSleeps(Style style) {
        this.style = style;
    }

    @Override
    public String name() {
        return style == Style.LOOP ? "hypha" : "hypha:scope";
    }

    @Override
    public List<String> jvmOptions() {
        return List.of();
    }

    /// Without TLS, which Hazelcast's free edition lacks. A node may be silent for a minute, as a member of Hazelcast
    /// may, because all of them share one busy machine.
    private static ClusterRuntimeBuilder builder() {
        return ClusterRuntime.builder()
                .cluster("bench")
                .insecure()
                .membership(MembershipOptions.DEFAULT.withSuspicionMinMillis(60_000))
                .connectTimeout(Duration.ofMinutes(1));
    }

    private static String endpoint(Host host) {
        return "tcp://" + host.publicAddress();
    }

    @Override
    public void serve(Host self, Host first, int processors) {
        ClusterRuntimeBuilder worker = builder()
                .node("worker-" + self.address().replace('.', '-') + "-" + self.port())
                .listen("tcp://" + self.address() + ":" + self.port())
                .advertise(endpoint(self))
                .resource("hypha.processors", processors);
        runtime = (self.equals(first) ? worker : worker.peers(endpoint(first))).start();
    }

    @Override
    public void connect(List<Host> hosts) throws InterruptedException {
        DistributedRuntime client = builder()
                .client()
                .peers(hosts.stream().map(HyphaSleeps::endpoint).toArray(String[]::new))
                .start();
        while (workers(client) < hosts.size()) {
            Thread.sleep(10);
        }
        runtime = client;
    }

    private static long workers(DistributedRuntime client) {
        return client.explain(SleepingCalls.hold(0, 0)).verdicts().stream()
                .filter(Explanation.Verdict::admitted)
                .count();
    }

    @Override
    public long run(int calls, int millis) throws InterruptedException {
        DistributedRuntime client = Objects.requireNonNull(runtime);
        return style == Style.LOOP ? inLoop(client, calls, millis) : inScope(client, calls, millis);
    }

    private static long inLoop(DistributedRuntime client, int calls, int millis) throws InterruptedException {
        List<JoinHandle<Integer>> handles = IntStream.range(0, calls)
                .mapToObj(number -> client.spawn(SleepingCalls.hold(number, millis)))
                .toList();
        long sum = 0;
        for (JoinHandle<Integer> each : handles) {
            sum += each.join();
        }
        return sum;
    }

    private static long inScope(DistributedRuntime client, int calls, int millis) {
        Iterable<Integer> numbers = () -> IntStream.range(0, calls).iterator();
        long sum = 0;
        try (JoinScope<Integer> scope = client.scope()) {
            for (Outcome<Integer> each : scope.each(numbers, number -> SleepingCalls.hold(number, millis))) {
                sum += each.orThrow();
            }
        }
        return sum;
    }
}
