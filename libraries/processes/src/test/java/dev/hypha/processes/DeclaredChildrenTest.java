package dev.hypha.processes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a class or a call can declare of its children.
@Tag("process")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class DeclaredChildrenTest {
    private static final Placement GPU = Placement.ANY.requiring("gpu", 1);

    @TempDir
    Path folder;

    @OwnProcess(
            memory = "256MB",
            javaOptions = Nodes.QUICK,
            environment = {"CUDA_VISIBLE_DEVICES={gpu}", "PORT=900{gpu}"})
    static final class Model {
        /// Reports what it sees, and waits for a file.
        @DistributedFunction
        static long predict(String until) {
            TaskContext task = TaskContext.current();
            String seen = System.getenv("PORT") + " " + task.units("gpu") + " "
                    + task.visibleDevices("gpu").equals(System.getenv("CUDA_VISIBLE_DEVICES"));
            task.report(new Progress(0, 1, seen));
            Await.until(() -> Files.exists(Path.of(until)));
            return Parser.pid();
        }
    }

    @OwnProcess(
            memory = "256MB",
            javaOptions = Nodes.QUICK,
            children = 1,
            limitThreads = true,
            environment = {"MODE={\"a\": 1}", "THREADS={processors}"})
    static final class Licensed {
        @DistributedFunction
        static long pid() throws InterruptedException {
            Thread.sleep(50);
            return Parser.pid();
        }

        @DistributedFunction
        static String settings() {
            return Runtime.getRuntime().availableProcessors() + " " + System.getenv("THREADS") + " "
                    + System.getenv("MODE");
        }
    }

    @OwnProcess(
            memory = "1GB",
            javaOptions = {Nodes.QUICK, "-Xmx32m"})
    static final class MostlyNative {
        @DistributedFunction
        static long heap() {
            return Runtime.getRuntime().maxMemory();
        }
    }

    @OwnProcess(memory = "160MB", javaOptions = Nodes.QUICK, children = 1, environment = "DEVICE={gpu}")
    static final class Single {
        @DistributedFunction
        static long pid() {
            return Parser.pid();
        }
    }

    static final class InNode {
        @DistributedFunction
        static void hold(String until) {
            TaskContext.current()
                    .report(new Progress(
                            0, 1, TaskContext.current().units("gpu").toString()));
            Await.until(() -> Files.exists(Path.of(until)));
        }
    }

    @Test
    void aChildKeepsItsUnitAndNoTwoCallsHoldTheSame() throws Exception {
        String go = folder.resolve("go").toString();
        String end = folder.resolve("end").toString();
        try (Nodes nodes = Nodes.start(1, folder, "", (_, node) -> node.resource("gpu", 2))) {
            List<JoinHandle<Long>> calls = nodes.spawnAll(
                    2, _ -> DeclaredChildrenTest_ModelCalls.predict(go).on(GPU));
            Map<String, JoinHandle<Long>> seen =
                    calls.stream().collect(Collectors.toMap(Nodes::awaitProgress, it -> it));
            assertEquals(Set.of("9000 [0] true", "9001 [1] true"), seen.keySet());
            Files.createFile(Path.of(go));
            Nodes.joinAll(calls);

            JoinHandle<Void> holder =
                    nodes.spawn(DeclaredChildrenTest_InNodeCalls.hold(end).on(GPU));
            String other = Nodes.awaitProgress(holder).equals("[0]") ? "9001 [1] true" : "9000 [0] true";
            assertEquals(
                    Set.of(seen.get(other).join()),
                    Set.copyOf(Nodes.joinAll(nodes.spawnAll(
                            5, _ -> DeclaredChildrenTest_ModelCalls.predict(go).on(GPU)))));
            Files.createFile(Path.of(end));
            holder.join();
        }
    }

    @Test
    void aClassLimitsItsChildrenAndTheirThreads() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            List<Long> pids = Nodes.joinAll(nodes.spawnAll(20, _ -> DeclaredChildrenTest_LicensedCalls.pid()));
            assertEquals(1, nodes.report().children().size());
            assertEquals("1 1 {\"a\": 1}", nodes.run(DeclaredChildrenTest_LicensedCalls.settings()));
            assertEquals(
                    "2 2 {\"a\": 1}",
                    nodes.run(DeclaredChildrenTest_LicensedCalls.settings().processors(2)));
            assertTrue(ProcessHandle.of(pids.getFirst()).isEmpty(), "the limit holds for children of all sizes");
        }
    }

    /// Each call asks for the child just when the last one gives it back.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChildIsNotReplacedByItsEqual(boolean keepsUnit) throws Exception {
        try (Nodes nodes = Nodes.start(1, folder, "", (_, node) -> node.resource("gpu", 2))) {
            Call<Long> call = DeclaredChildrenTest_SingleCalls.pid().on(keepsUnit ? GPU : Placement.ANY);
            assertEquals(
                    1,
                    Set.copyOf(Nodes.joinAll(nodes.spawnAll(3_000, _ -> call))).size());
        }
    }

    @Test
    void oneCallGetsALargerChild() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            long usual = nodes.run(ParserCalls.pid());
            assertNotEquals(usual, nodes.run(ParserCalls.borrow(130, 130).processMemory("600MB")));
            assertEquals(usual, nodes.run(ParserCalls.pid().processMemory("128MB")));
            assertHas(
                    Nodes.failureOf(nodes.spawn(ParserCalls.pid().processMemory("2GB")))
                            .message(),
                    "needs 2 GB");
            assertHas(
                    assertThrows(
                                    IllegalArgumentException.class,
                                    () -> DeclaredChildrenTest_InNodeCalls.hold("")
                                            .processMemory("1GB"))
                            .getMessage(),
                    "@OwnProcess");
        }
    }

    @Test
    void aChildStartsWithASmallHeap() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            assertTrue(nodes.run(DeclaredChildrenTest_MostlyNativeCalls.heap()) <= 32 << 20);
        }
    }
}
