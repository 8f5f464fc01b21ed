package dev.hypha.distribution;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.testkit.soak.Books;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/// The application that [PodsTrialTest] runs in a pod. It keeps a batch running and a lock held, and follows the
/// commands of a [Terminal]. It ends with an exception if a call fails or the lock is lost.
final class WebApplication {
    /// The folder on the shared volume in which workers record the calls of the batch.
    static final String EVENTS = "/data/call-events";

    /// Enough for an election while ten JVMs share two processors.
    private static final Duration TTL = Duration.ofSeconds(20);

    private final ClusterRuntime runtime;
    private final List<JoinHandle<Integer>> pinned = new ArrayList<>();
    private final List<JoinHandle<String>> movable = new ArrayList<>();
    private final Path signals;
    private volatile boolean ending;

    private WebApplication(ClusterRuntime runtime) throws IOException {
        this.runtime = runtime;
        signals = Files.createTempDirectory(Path.of("/data"), "signals");
    }

    /// Takes the file of settings, and the seed of the batch.
    public static void main(String[] arguments) {
        try (ClusterRuntime runtime = ClusterRuntime.builder()
                .config(ClusterConfig.load(Path.of(arguments[0]), Map.of()))
                .start()) {
            new WebApplication(runtime).run(Long.parseLong(arguments[1]));
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.out);
            System.exit(1); // the threads of the load would keep it running
        }
        System.out.println(Terminal.PROMPT);
    }

    private void run(long seed) throws Exception {
        try (Hold hold = Coordination.of(runtime).lock("shop/stock", TTL, Duration.ofMinutes(1));
                var _ = new Books(runtime, Files.createDirectories(Path.of(EVENTS)), seed)) {
            FutureTask<Long> counting = new FutureTask<>(() -> countUnder(hold));
            Thread.startVirtualThread(counting);
            for (String line = IO.readln(); !"end".equals(line); line = IO.readln()) {
                System.out.println(answer(line.split(" ", -1)));
                if (counting.isDone()) {
                    throw new AssertionError("the holder of the lock has stopped at " + counting.get());
                }
                System.out.println(Terminal.PROMPT);
            }
            ending = true;
            System.out.println("trial: counted to " + counting.get() + " under one hold of the lock");
        }
    }

    private long countUnder(Hold hold) throws InterruptedException {
        Registers<Long> stock = Coordination.of(runtime).registers("shop", Long.class);
        long count = 0;
        long longest = 0;
        do {
            long begun = System.nanoTime();
            stock.put("apples", ++count, hold.condition());
            long read = stock.get("apples").orElseThrow().value();
            if (read != count || !hold.valid()) {
                throw new AssertionError("wrote " + count + " and read " + read + "; valid: " + hold.valid());
            }
            long took = Duration.ofNanos(System.nanoTime() - begun).toMillis();
            longest = Math.max(longest, took);
            Thread.sleep(100);
        } while (!ending);
        System.out.println("trial: the slowest write under the lock took " + longest + " ms");
        return count;
    }

    private String answer(String[] command) throws Exception {
        return switch (command[0]) {
            case "workers" -> workers();
            case "pin" -> pin(command[1]);
            case "release" -> release();
            case "wander" -> wander(Integer.parseInt(command[1]));
            case "arrive" -> arrive();
            default -> throw new IllegalArgumentException("there is no command " + command[0]);
        };
    }

    private String workers() {
        return runtime.nodes().stream()
                .filter(node -> node.runsCalls())
                .map(node -> node.id().name())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    /// Starts a call that can neither move nor be repeated, and returns when it runs.
    private String pin(String node) throws InterruptedException {
        JoinHandle<Integer> call =
                runtime.spawn(WorkCalls.hold(signals.toString(), new byte[1]).on(Placement.onNode(new NodeId(node))));
        pinned.add(call);
        while (!Files.exists(signals.resolve(call.id().toString()))) {
            if (call.isDone()) {
                throw new AssertionError("the call on " + node + " has ended: " + call.outcome());
            }
            Thread.sleep(100);
        }
        return "running";
    }

    /// Lets those calls end, and returns how many have succeeded.
    private String release() throws IOException, InterruptedException {
        Path end = Files.createFile(signals.resolve("end"));
        int succeeded = 0;
        for (JoinHandle<Integer> call : pinned) {
            succeeded += call.join();
        }
        pinned.clear();
        Files.delete(end);
        return succeeded + " succeeded";
    }

    /// Starts long calls with checkpoints on the added workers.
    private String wander(int calls) {
        for (int i = 0; i < calls; i++) {
            movable.add(runtime.spawn(
                    WorkCalls.wander(signals.resolve("enough").toString()).on(Placement.selecting("group = burst"))));
        }
        return "spawned";
    }

    /// Lets those calls end, and returns a line for each with the nodes that it has run on.
    private String arrive() throws IOException, InterruptedException {
        Files.createFile(signals.resolve("enough"));
        StringBuilder ways = new StringBuilder();
        for (JoinHandle<String> call : movable) {
            ways.append("ran on ").append(call.join()).append('\n');
        }
        return ways.toString();
    }
}
