package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.coordination.Eventually;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;

/// Three processes with certificates that form a Raft group and run a stream job. A client holds a lock all the time,
/// and counts in a register under its protection.
final class BusyCluster implements AutoCloseable {
    static final List<String> NODES = List.of("a", "b", "c");

    private static final Duration LONG = Duration.ofMinutes(5);

    private final Path folder;
    private final Visits visits;
    private final Map<String, String> endpoints = new TreeMap<>();
    private final Map<String, ChildJvm> running = new TreeMap<>();
    private final AtomicLong counted = new AtomicLong();
    private final FutureTask<Void> counter = new FutureTask<>(this::count);
    private ClusterRuntime client;
    private Coordination coordination;
    private SubmittedStream job;

    BusyCluster(Path folder) throws IOException {
        this.folder = folder;
        this.visits = new Visits(folder);
        NODES.forEach(node -> endpoints.put(node, "tcp://127.0.0.1:" + FreePorts.next()));
    }

    /// Starts all nodes and their work with a released version.
    void found(ReleasedState state) throws Exception {
        URLClassLoader loader = state.loader();
        ReleasedState.within(loader, () -> issueCertificates(Commands.of(loader)));
        for (String node : NODES) {
            start(node, Program.withStream("released", state.classPath()));
        }
        running.values().forEach(node -> node.await("listens at"));
        Path configuration = Files.writeString(folder.resolve("operator.yaml"), settings("operator"));
        client = ClusterRuntime.builder()
                .config(ClusterConfig.load(configuration))
                .client()
                .connectTimeout(LONG)
                .start();
        coordination = Coordination.of(client).within(LONG);
        Thread.ofVirtual().start(counter);
        awaitCounting();
        job = StreamCluster.submit(client, StreamSpec.parse(visits.job(NODES.size())));
        visits.add();
        assertWorks();
    }

    private Path issueCertificates(CommandLine commands) throws IOException {
        String[] authority = {"--dir", folder.resolve("authority").toString()};
        Commands.run(commands, authority, "ca", "init", "--cluster", "shop");
        for (String node : NODES) {
            Commands.run(commands, authority, "ca", "issue", node, "--out", keysOf(node));
        }
        Commands.run(commands, authority, "ca", "issue", "operator", "--client", "--out", keysOf("operator"));
        return Files.writeString(folder.resolve("policy.yaml"), """
                rules:
                  - name: members
                    effect: allow
                    principals: ["spiffe://shop/*/*"]
                    functions: ["*"]
                    permissions: [call, cancel, read-state, drain, administer]
                """);
    }

    private String keysOf(String member) {
        return folder.resolve("keys-" + member).toString();
    }

    private String settings(String member) {
        return """
                cluster: shop
                peers: ['%s']
                security.directory: '%s'
                """.formatted(String.join("', '", endpoints.values()), keysOf(member));
    }

    void start(String node, Program program) throws IOException {
        Path configuration = Files.writeString(
                folder.resolve(node + ".yaml"), settings(node) + """
                node: %1$s
                listen: %2$s
                security.policy: '%3$s/policy.yaml'
                coordination: {algorithm: raft, members: [a, b, c], folder: '%3$s/raft-%1$s'}
                """.formatted(node, endpoints.get(node), folder));
        running.put(node, program.run("dev.hypha.cli.Main", List.of("node", "--config", configuration.toString())));
    }

    /// Stops a node with SIGTERM while the job has new input. The other two must then accept a write.
    void drain(String node) throws Exception {
        visits.add();
        running.get(node).terminateAndWait();
        awaitCounting();
    }

    /// Ends a node with SIGKILL while the job has new input.
    void kill(String node) throws IOException {
        visits.add();
        running.get(node).close();
    }

    /// Waits until all nodes take part in the group and in the job, and checks all results so far.
    void assertWorks() throws Exception {
        try {
            Eventually.await(
                    () -> {
                        running.values().forEach(ChildJvm::assertRuns);
                        return job.status();
                    },
                    status -> Set.copyOf(status.workers()).equals(Set.copyOf(NODES))
                            && status.progress().workers() == NODES.size());
            visits.add();
            List<String> expected = visits.expected();
            assertEquals(expected, Eventually.await(visits::published, all -> all.size() >= expected.size()));
            awaitCounting();
            Eventually.await(coordination::check, ConsistencyReport::consistent);
            assertTrue(client.security().encryption().isPresent());
        } catch (AssertionError e) {
            running.forEach((node, process) -> e.addSuppressed(new AssertionError(node + ":\n" + process.output())));
            throw e;
        }
    }

    /// Whether the group carries out a command that the second release does not know.
    boolean takesNewCommands() throws InterruptedException {
        try {
            return coordination.registers("unused", Long.class).deleteAll("") == 0;
        } catch (IllegalStateException e) {
            assertTrue(e.getMessage().startsWith("HYP-COORD-010"), e::getMessage);
            return false;
        }
    }

    /// Waits for a write that begins after this call.
    private void awaitCounting() throws Exception {
        long before = counted.get();
        Eventually.await(() -> counted.get() > before + 1 || counter.isDone());
        if (counter.isDone()) {
            counter.get();
        }
    }

    /// A write that is lost or repeated shows in the next read, and a lost lock in the write.
    private Void count() throws InterruptedException {
        Registers<Long> registers = coordination.registers("shop", Long.class);
        Hold hold = coordination.lock("shop/counter", LONG, LONG);
        var last = registers.put("count", 0L, hold.condition());
        while (true) {
            assertEquals(last, registers.get("count").orElseThrow());
            last = registers.put("count", last.value() + 1, hold.condition().and(last.unchanged()));
            counted.incrementAndGet();
            Thread.sleep(100); // leaves the processors to the nodes
        }
    }

    @Override
    public void close() {
        counter.cancel(true);
        running.values().forEach(ChildJvm::close);
        if (client != null) {
            client.kill();
        }
    }
}
