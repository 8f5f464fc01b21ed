package dev.hypha.durable;

import static java.time.Duration.ofDays;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.security.Authorizer;
import dev.hypha.security.Permission;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/// The functions of the scenarios, and the `main` of their workers. Each start is a line in a journal that all
/// processes share. System properties stand for versions of the code.
public final class Errands {
    private static final String FOLDER = System.getProperty("folder", "");

    /// An argument that the version `strict` cannot read.
    public record Amount(int cents) {
        public Amount {
            if (isVersion("strict")) {
                throw new IllegalArgumentException("cents are gone");
            }
        }
    }

    /// How far a function has come.
    public record Position(int done) {}

    /// Runs a worker.
    ///
    /// @param arguments the file of the configuration
    public static void main(String[] arguments) throws InterruptedException {
        ChildJvm.endWithParent();
        ClusterRuntimeBuilder builder = ClusterRuntime.builder()
                .config(ClusterConfig.load(Path.of(arguments[0]), Map.of()))
                .functions(new ErrandsCatalogue())
                .authorizer(access -> Files.exists(Path.of(FOLDER, "forbid " + access.function()))
                                || (access.permission() == Permission.READ_STATE
                                        && Files.exists(Path.of(FOLDER, "forbid state")))
                        ? Authorizer.Decision.deny("withdrawn")
                        : Authorizer.Decision.ALLOWED)
                .closeOnShutdown();
        if (!isVersion("old")) {
            builder.bind(Errands.class, new Errands());
        }
        ClusterRuntime runtime = builder.start();
        System.out.println("ready at " + runtime.endpoint().orElseThrow() + " " + Instant.now());
        new CountDownLatch(1).await();
    }

    private static boolean isVersion(String name) {
        return name.equals(System.getProperty("version"));
    }

    private static void record(String line) throws IOException {
        Files.writeString(
                Path.of(FOLDER, "journal"), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @DistributedFunction(name = "errands.once")
    public static String once(String id, int millis) throws IOException, InterruptedException {
        record(id);
        Thread.sleep(millis);
        return id;
    }

    @DistributedFunction(name = "errands.again", idempotent = true)
    public static String again(String id, int millis) throws IOException, InterruptedException {
        return once(id, millis);
    }

    @DistributedFunction(name = "errands.added")
    public int added(Amount amount) {
        return amount.cents();
    }

    @DistributedFunction(name = "errands.timed")
    public static long timed(String key, int millis) throws IOException, InterruptedException {
        long began = System.currentTimeMillis();
        record("+" + key);
        Thread.sleep(millis);
        record("-" + key);
        return began;
    }

    @DistributedFunction(name = "errands.nightly")
    public static void nightly() throws IOException {
        record(Durable.current().due().toString());
    }

    /// The first run checkpoints, and goes on only when it is told to, whatever interrupts it.
    @DistributedFunction(name = "errands.stubborn", idempotent = true, checkpoint = Position.class)
    public static String stubborn() throws IOException {
        TaskContext task = TaskContext.current();
        Optional<Position> restored = task.restored(Position.class);
        if (restored.isPresent()) {
            return task.node() + " from " + restored.get().done();
        }
        task.checkpoint(new Position(7));
        while (!Files.exists(Path.of(FOLDER, "go on"))) {
            boolean unusedInterrupt = Thread.interrupted();
            LockSupport.parkNanos(10_000_000);
        }
        try {
            Durable.current().step("late", ErrandsCalls.once("late", 0));
        } catch (InterruptedException e) {
            record("refused");
        }
        return "stale";
    }

    /// The version `reordered` goes backwards, and adds a step after each.
    @DistributedFunction(name = "errands.parent", idempotent = true)
    public static int parent(String id, int steps) throws InterruptedException {
        int done = 0;
        for (int i = 0; i < steps; i++) {
            int number = isVersion("reordered") ? steps - 1 - i : i;
            for (String name : isVersion("reordered") ? List.of("s" + number, "new" + number) : List.of("s" + number)) {
                Durable.current().step(name, ErrandsCalls.again(id + name, 10)).join();
                done++;
            }
        }
        return done;
    }

    @DistributedFunction(name = "errands.fanOut", idempotent = true)
    public static void fanOut(int steps) throws InterruptedException {
        List<Submitted<String>> all = new ArrayList<>();
        for (int i = 0; i < steps; i++) {
            all.add(Durable.current().step("s" + i, ErrandsCalls.again("endless", Integer.MAX_VALUE)));
        }
        all.getFirst().join();
    }

    @DistributedFunction(name = "errands.sleeper", idempotent = true)
    public static void sleeper() throws InterruptedException {
        Durable.current().sleep("cooling-off", ofDays(14));
    }

    @DistributedFunction(name = "errands.approved", idempotent = true)
    public static String approved(String id) throws InterruptedException {
        Durable durable = Durable.current();
        String by = durable.await("approval", String.class, ofDays(2)).orElseThrow();
        return durable.step("ship", ErrandsCalls.again(id + " " + by, 0)).join();
    }
}
