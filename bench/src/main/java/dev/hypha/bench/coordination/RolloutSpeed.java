package dev.hypha.bench.coordination;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.InTurns;
import dev.hypha.bench.support.Size;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutDriver;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.internal.AllowList;
import dev.hypha.rollout.internal.ExtensionRegistry;
import dev.hypha.rollout.internal.HealthPoll;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.text.Options;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Measures rollouts on three Raft nodes in this JVM.
public final class RolloutSpeed {
    private static final int STAGES = 5;
    private static final int STEPS = 4;
    private static final int WARM_UP_JOBS = Size.of(1000, 2);
    private static final int WAITING = Size.of(10_000, 100);
    private static final int INSTANCES = Size.of(1000, 10);

    private final RaftNodes nodes;
    private final CheckpointStore store;
    private final Semaphore stepped = new Semaphore(0);
    private volatile CountDownLatch gate = new CountDownLatch(0);

    private RolloutSpeed(RaftNodes nodes, CheckpointStore store) {
        this.nodes = nodes;
        this.store = store;
    }

    public static void main(String[] arguments) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        health();
        try (RaftNodes nodes = new RaftNodes()) {
            new RolloutSpeed(nodes, FileCheckpointStore.open(nodes.folder().resolve("checkpoints"))).steps();
            new RolloutSpeed(nodes, new MemoryCheckpointStore()).queue(); // files would hide the cost of admission
        }
    }

    private RolloutDriver drive() {
        return RolloutDriver.builder(nodes.get("a"))
                .checkpoints(store)
                .setting("health", "none")
                .extension(registry -> registry.step("empty", _ -> _ -> {
                    stepped.release();
                    gate.await();
                }))
                .start();
    }

    private static Plan.Builder plan(int stages, int steps) {
        Plan.Builder plan = Plan.named("bench");
        IntStream.range(0, stages)
                .forEach(i ->
                        plan.stage(new Stage("s" + i, Collections.nCopies(steps, Map.of("type", "empty")), Map.of())));
        return plan;
    }

    private void steps() throws Exception {
        Rollouts rollouts = Rollouts.of(nodes.get("a"));
        Function<Plan, InTurns.Action> running = plan -> () -> {
            Rollout rollout = rollouts.submit(plan);
            stepped.acquire(STAGES * STEPS);
            rollout.await();
        };
        InTurns.Action run = running.apply(plan(1, STAGES * STEPS).tenant("t").build());
        InTurns.Action staged = running.apply(plan(STAGES, STEPS).tenant("t").build());
        Registers<Long> numbers = Coordination.of(nodes.get("a")).registers("bench", Long.class);
        try (RolloutDriver _ = drive();
                SpringBatch spring = new SpringBatch(STAGES * STEPS, false);
                SpringBatch durable = new SpringBatch(STAGES * STEPS, true)) {
            InTurns.compare("in a new JVM / Spring Batch", 1, run, spring::run);
            // The compiler counts calls, so a fixed time would not warm a slow machine up.
            for (int job = 0; job < WARM_UP_JOBS; job++) {
                (job % 2 == 0 ? run : staged).run();
                (job % 2 == 0 ? spring : durable).run();
            }
            InTurns.compare("20 empty steps in one stage / Spring Batch", 1, run, spring::run);
            InTurns.compare("the same / Spring Batch with fsync", 1, run, durable::run);
            InTurns.compare("the same / one write of a register", 1, run, () -> numbers.put("n", 1L));
            InTurns.compare("20 empty steps in five stages / Spring Batch", 1, staged, spring::run);
            InTurns.compare("the same / Spring Batch with fsync", 1, staged, durable::run);
        }
    }

    private void queue() throws Exception {
        Plan.Builder plan = plan(1, 1).maxConcurrency(64);
        IntStream.range(0, WAITING).forEach(i -> plan.tenant("tenant-" + i));
        gate = new CountDownLatch(1);
        String id;
        try (RolloutDriver _ = drive()) {
            long begun = System.nanoTime();
            id = Rollouts.of(nodes.get("a")).submit(plan.build()).id();
            report("submitting 10,000 tasks, each", begun, WAITING);
            stepped.acquire(64);
        }
        restart("a new driver runs steps after", () -> {});
        Coordination.of(nodes.get("b"))
                .lock("rollout/driver", Duration.ofSeconds(8), Duration.ofMinutes(1))
                .close();
        nodes.killAll();
        restart("restarted nodes run steps after", nodes::startAll);
        try (RolloutDriver _ = drive()) {
            stepped.acquire(64);
            long begun = System.nanoTime();
            gate.countDown();
            stepped.acquire(WAITING - 64);
            report("admitting, running and ending them, each", begun, WAITING);
            System.out.println(
                    Rollouts.of(nodes.get("a")).find(id).await().plan().counts());
        }
    }

    private void restart(String what, Runnable first) throws InterruptedException {
        long begun = System.nanoTime();
        first.run();
        try (RolloutDriver _ = drive()) {
            stepped.acquire(64);
            report(what, begun, 1);
        }
    }

    private static void report(String what, long begun, int count) {
        System.out.printf(Locale.ROOT, "%-48s %9.2f ms%n", what, (System.nanoTime() - begun) / 1e6 / count);
    }

    /// The instances are paths of a server in another process, so that only the driver's processor time counts.
    private static void health() throws Exception {
        BenchJvm server = BenchJvm.start(
                List.of("-Dsun.net.httpserver.nodelay=true", "-Dsun.net.httpserver.maxIdleConnections=5000"),
                HealthServer.class);
        String base = server.read().getFirst();
        try (LocalRuntime runtime = LocalRuntime.start();
                ExtensionRegistry parts =
                        new ExtensionRegistry(runtime, new AllowList(List.of(base)), Optional.empty())) {
            HealthPoll poll = parts.createPoll(new Options(
                            "health",
                            Map.of(
                                    "version",
                                    "2",
                                    "instances",
                                    IntStream.range(0, INSTANCES)
                                            .mapToObj(i -> base + "/" + i)
                                            .toList()),
                            System.err::println))
                    .orElseThrow();
            for (int round = 1; round <= Size.of(40, 1); round++) {
                Duration cpu = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
                long begun = System.nanoTime();
                poll.await(System.err::println);
                long millis = (System.nanoTime() - begun) / 1_000_000;
                Thread.sleep(500);
                if (round <= 3 || round % 10 == 0) {
                    System.out.printf(
                            Locale.ROOT,
                            "poll %d of 1,000 instances: %d ms, %.0f %% of a core at one poll in 3 s%n",
                            round,
                            millis,
                            ProcessHandle.current()
                                            .info()
                                            .totalCpuDuration()
                                            .orElseThrow()
                                            .minus(cpu)
                                            .toMillis()
                                    / 30.0);
                }
            }
        } finally {
            server.close();
        }
    }

    /// Answers as all instances.
    static final class HealthServer {
        private HealthServer() {}

        static void main() {
            BenchJvm.runAndEnd(() -> {
                HttpServer server =
                        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 2 * INSTANCES);
                server.createContext("/", HttpHandlers.of(200, Headers.of(), "{\"version\": 2}"));
                server.start();
                BenchJvm.answer("http://127.0.0.1:" + server.getAddress().getPort());
                BenchJvm.awaitEnd();
            });
        }
    }
}
