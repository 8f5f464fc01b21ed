package dev.hypha.processes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A call stays in the queue until a child is ready, and is not blamed for its start.
@Tag("process")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class ReadyChildrenTest {
    private static final Call<String> WHERE = ReadyChildrenTest_LibraryCalls.where();

    @TempDir
    Path folder;

    /// Its constructor does what the setting `host` says.
    @OwnProcess(memory = "256MB", javaOptions = Nodes.QUICK)
    static final class Library {
        Library(Map<String, String> settings) {
            switch (settings.getOrDefault("host", "")) {
                case "broken" -> throw new UnsatisfiedLinkError("no tesseract");
                case "slow" -> Await.until(() -> Files.exists(Path.of(settings.get("folder"), "loaded")));
                default -> {}
            }
        }

        @DistributedFunction
        String where() {
            return TaskContext.current().node().name() + " "
                    + TaskContext.current().attempt();
        }
    }

    /// Only one process at a time can make it.
    @OwnProcess(memory = "256MB", calls = 3, javaOptions = Nodes.QUICK)
    static final class Model {
        private final FileLock device;
        private final Path folder;

        Model(Map<String, String> settings) throws IOException {
            folder = Path.of(settings.get("folder"));
            FileChannel file =
                    FileChannel.open(folder.resolve("device"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            device = Objects.requireNonNull(file.tryLock(), "the device is full");
        }

        @DistributedFunction
        boolean predict() {
            Await.until(() -> Files.exists(folder.resolve("go")));
            return device.isValid();
        }
    }

    /// Keeps a lock until it has closed, which takes a while.
    @OwnProcess(memory = "256MB", calls = 3, javaOptions = Nodes.QUICK)
    static final class Browser implements AutoCloseable {
        private final FileLock profile;

        Browser(Map<String, String> settings) throws IOException {
            Path file = Path.of(settings.get("folder"), "profile");
            profile = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .tryLock();
        }

        @DistributedFunction(maxPerNode = 1)
        boolean hasProfile() {
            return profile != null;
        }

        @Override
        public void close() {
            LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
        }
    }

    static final class Parent {
        @DistributedFunction
        static void run(String notes) throws Exception {
            Files.createTempFile(Path.of(notes), "run", "");
            TaskContext.current().runtime().spawn(WHERE).joinRethrowing(IllegalStateException.class);
        }
    }

    private Nodes withHosts(String... hosts) {
        return Nodes.start(hosts.length, folder, "processes.retry-time=0s", (name, node) -> {
            if (name.startsWith("node-")) {
                node.setting("host", hosts[Integer.parseInt(name.substring("node-".length())) - 1]);
            }
        });
    }

    @Test
    void callsLeaveAWorkerThatCannotStartTheirClassWithoutUsingAnAttempt() throws Exception {
        try (Nodes nodes = withHosts("broken", "slow")) {
            List<JoinHandle<String>> calls = nodes.spawnAll(20, _ -> WHERE);
            // When this one has ended, the first worker refuses the others too.
            assertHas(Nodes.failureOf(nodes.spawn(WHERE.on(Placement.onNode(new NodeId("node-1"))))), "no tesseract");
            Files.createFile(folder.resolve("loaded"));
            assertEquals(Set.of("node-2 1"), Set.copyOf(Nodes.joinAll(calls)));
        }
    }

    @Test
    void aCallFailsIfNoWorkerCanStartItsClassAndItsParentDoesNotRunAgain() throws Exception {
        Path notes = Files.createDirectory(folder.resolve("notes"));
        try (Nodes nodes = withHosts("broken", "broken")) {
            Failure failure = Nodes.failureOf(nodes.spawn(ReadyChildrenTest_ParentCalls.run(notes.toString())));
            assertHas(assertInstanceOf(Failure.Threw.class, failure), "HYP-PROC-002", "no tesseract");
            assertEquals(1, notes.toFile().list().length);
        }
    }

    @Test
    void callsLeaveAWorkerWhoseConstructorTakesLong() throws Exception {
        try (Nodes nodes = withHosts("slow", "sound")) {
            assertEquals(Set.of("node-2 1"), Set.copyOf(Nodes.joinAll(nodes.spawnAll(8, _ -> WHERE))));
            assertEquals("starting", nodes.report().children().getFirst().state());
        }
    }

    @Test
    void aRateCountsFromTheStartOfTheFunction() throws Exception {
        try (Nodes nodes = withHosts("slow");
                JoinScope<String> scope = nodes.client().<String>scope(4).rate(1, Duration.ofMillis(500))) {
            scope.spawn(WHERE);
            scope.spawn(WHERE);
            Await.until(() -> !nodes.report().children().isEmpty());
            Failure later = Nodes.failureOf(nodes.spawn(WHERE.within(Duration.ofSeconds(2))));
            assertEquals(
                    Failure.TimedOut.Phase.QUEUED,
                    assertInstanceOf(Failure.TimedOut.class, later).phase());
            Await.until(() -> nodes.cluster().runtime("node-1").tasks().stream()
                            .filter(each -> each.function().endsWith("where"))
                            .count()
                    == 1);
            Files.createFile(folder.resolve("loaded"));
            assertEquals(scope.next().orThrow(), scope.next().orThrow());
        }
    }

    @Test
    void aChildCountsForMaxPerNodeUntilItHasEnded() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            assertEquals(
                    List.of(true, true, true, true),
                    Nodes.joinAll(nodes.spawnAll(4, _ -> ReadyChildrenTest_BrowserCalls.hasProfile())));
        }
    }

    @Test
    void callsWaitForTheOneChildThatHasTheDeviceAlsoWhenItIsReplaced() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            List<JoinHandle<Boolean>> calls = nodes.spawnAll(5, _ -> ReadyChildrenTest_ModelCalls.predict());
            Await.until(() -> nodes.ended("start_failed") >= 4);
            Files.createFile(folder.resolve("go"));
            assertEquals(Set.of(true), Set.copyOf(Nodes.joinAll(calls)));
        }
    }
}
