package dev.hypha.processes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.RetryPolicy;
import dev.hypha.ThrowableData;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.durable.Durable;
import dev.hypha.local.LocalRuntime;
import dev.hypha.processes.ProcessEndedException.Reason;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A fault fails its own call, says why, and leaves nothing behind.
@Tag("trial")
@Tag("process")
@EnabledOnOs(OS.LINUX)
class FaultsTest {
    @TempDir
    Path folder;

    private static ProcessEndedException assertDies(JoinHandle<?> call, Reason reason, String... words) {
        var ended = assertThrows(ProcessEndedException.class, () -> call.joinRethrowing(ProcessEndedException.class));
        assertEquals(reason, ended.reason(), ended::toString);
        assertHas(ThrowableData.of(ended).stackTrace(), words);
        return ended;
    }

    @Test
    void fiveBadInputsAmongAThousandFailAloneWithTheirCauses() throws Exception {
        try (Nodes nodes = Nodes.start(
                        Trial.size(1, 2),
                        folder,
                        "coordination.algorithm=single\ncoordination.members=node-1",
                        new ClusterSetup.None());
                Hold lock = Coordination.of(nodes.cluster().runtime("node-1"))
                        .tryLock("batch", Duration.ofSeconds(Trial.size(20, 3)))
                        .orElseThrow()) {
            List<JoinHandle<Integer>> good = new ArrayList<>();
            Map<String, JoinHandle<Integer>> bad = new HashMap<>();
            for (String fault : List.of("crash", "loop", "heap", "leak", "exit")) {
                bad.put(
                        fault,
                        nodes.spawn(ParserCalls.parse(fault)
                                .timeLimit(Duration.ofSeconds(fault.equals("loop") ? 1 : 200))));
                good.addAll(nodes.spawnAll(199, _ -> ParserCalls.parse("good").retrying(RetryPolicy.upTo(3))));
            }
            assertEquals(Set.of(1), Set.copyOf(Nodes.joinAll(good)));
            var crash = assertDies(
                    bad.get("crash"),
                    Reason.CRASHED,
                    "SIGSEGV in C [",
                    "reading page 7",
                    "Parser.callNative",
                    "[attempt 1]");
            assertFalse(crash.getMessage().contains("crash.log"), crash::getMessage);
            assertDies(bad.get("heap"), Reason.OUT_OF_MEMORY, "Java heap space", "Parser.parse", "[attempt 1]");
            assertDies(bad.get("leak"), Reason.OUT_OF_MEMORY, "may take 256 MB");
            assertDies(bad.get("exit"), Reason.EXITED, "exited with 3", "Parser.parse");
            assertHas(
                    assertInstanceOf(Failure.TimedOut.class, Nodes.failureOf(bad.get("loop")))
                            .stack(),
                    "Parser.forEver");
            assertTrue(lock.valid());
            assertEquals(
                    Set.of(List.of()),
                    Set.copyOf(nodes.client().operator().avoidances().answered().values()));
        }
    }

    @Test
    void theExitCodeDoesNotDecideTheCauseAndProgramsCountAsMemory() {
        try (Nodes nodes = Nodes.start(folder)) {
            assertDies(nodes.spawn(ParserCalls.parse("abort")), Reason.CRASHED, "SIGABRT");
            assertDies(nodes.spawn(ParserCalls.parse("exit like a signal")), Reason.EXITED, "137");
            assertDies(nodes.spawn(ParserCalls.parse("program")), Reason.OUT_OF_MEMORY);
            assertEquals(
                    List.of(1L, 1L, 1L),
                    Stream.of("crashed", "exited", "out_of_memory")
                            .map(nodes::ended)
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leakingCallsSucceedBecauseTheirChildIsReplacedInTime(boolean onHeap) throws Exception {
        int calls = Trial.size(110, onHeap ? 500 : 5_000);
        try (Nodes nodes = Nodes.start(folder)) {
            int children = Set.copyOf(Nodes.joinAll(nodes.spawnAll(calls, _ -> ParserCalls.leak(onHeap))))
                    .size();
            assertTrue(children > 2 && children < calls / 8, "children: " + children);
        }
    }

    @Test
    void neitherEarlierGarbageNorTheCommonPagesOfForksFailACall() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            assertEquals(nodes.run(ParserCalls.borrow(65, 0)), nodes.run(ParserCalls.borrow(0, 180)));
            assertEquals(1, nodes.run(ParserCalls.parse("forks")));
        }
    }

    private static void assertNothingRemains(String litter) {
        String[] parts = litter.split(",", -1);
        Nodes.awaitGone(Long.parseLong(parts[0]));
        Nodes.awaitGone(Long.parseLong(parts[1]));
        assertFalse(Files.exists(Path.of(parts[2])), litter);
    }

    @Test
    void noProgramAndNoFileOutlastsACancelOrADeath() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            for (String fault : List.of("sleep", "loop")) {
                JoinHandle<Void> call = nodes.spawn(ParserCalls.litter(fault));
                String litter = Nodes.awaitProgress(call);
                Await.value(
                        () -> nodes.client().operator().stack(call.id()).toString(), it -> it.contains("Parser.parse"));
                call.cancel();
                assertEquals(new Failure.Cancelled(true, false), Nodes.failureOf(call));
                assertNothingRemains(litter);
            }
            for (String signal : List.of("SEGV", "KILL")) {
                JoinHandle<Void> call = nodes.spawn(ParserCalls.litter("sleep"));
                String litter = Nodes.awaitProgress(call);
                signal("TERM", litter.substring(0, litter.indexOf(','))); // as by systemd, for the drain of its node
                Await.value(
                        () -> nodes.client().operator().stack(call.id()).toString(), it -> it.contains("Parser.parse"));
                signal(signal, litter.substring(0, litter.indexOf(',')));
                assertDies(call, signal.equals("KILL") ? Reason.KILLED : Reason.CRASHED, "SIG" + signal);
                assertNothingRemains(litter);
            }
        }
    }

    private static void signal(String name, Object pid) throws Exception {
        assertEquals(
                0,
                new ProcessBuilder("kill", "-" + name, pid.toString()).start().waitFor());
    }

    static final class DoomedNode {
        public static void main(String[] arguments) throws InterruptedException {
            JoinHandle<Void> call = LocalRuntime.builder().start().spawn(ParserCalls.litter("loop"));
            System.out.println("litter " + Nodes.awaitProgress(call));
            call.join();
        }
    }

    @Test
    void nothingOutlastsAKilledNode() throws Exception {
        try (ChildJvm node = JvmCommand.of(DoomedNode.class)
                .options("-Djava.io.tmpdir=" + folder, "-Dhypha.process-memory=1GB")
                .start()) {
            String litter = node.awaitGroup("litter (.*)");
            node.kill();
            assertNothingRemains(litter);
        }
    }

    @Test
    void theDeathOfAnIdleChildFailsNoCallEvenIfThatWasSentAlready() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            long first = nodes.run(ParserCalls.pid());
            signal("KILL", first);
            long second = nodes.run(ParserCalls.pid());
            signal("STOP", second);
            Await.until(() ->
                    Files.readString(Path.of("/proc/" + second + "/status")).contains("(stopped)"));
            JoinHandle<Long> sent = nodes.spawn(ParserCalls.pid());
            Await.value(
                    nodes::report,
                    it -> it.children().stream().anyMatch(child -> child.state().equals("busy")));
            signal("KILL", second);
            assertNotEquals(second, sent.join());
        }
    }

    @ClusterTest(nodes = 1)
    void aDurableCallContinuesFromItsCheckpointAfterACrash(Durable durable) throws InterruptedException {
        assertEquals(
                "from page 7",
                durable.submit("scan", ParserCalls.resume("crash").retrying(RetryPolicy.upTo(2)))
                        .join());
    }

    @Test
    void aDrainKillsALoopAndAnotherWorkerContinues() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder, "", new ClusterSetup.None())) {
            JoinHandle<String> call = nodes.spawn(ParserCalls.resume("loop"));
            Nodes.awaitProgress(call);
            nodes.cluster().drain(nodes.report().children().isEmpty() ? "node-2" : "node-1", Duration.ofSeconds(4));
            assertEquals("from page 7", call.join());
        }
    }
}
