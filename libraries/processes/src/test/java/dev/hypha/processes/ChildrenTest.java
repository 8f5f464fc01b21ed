package dev.hypha.processes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Submitted;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When children start and end, and which calls they get.
@Tag("trial")
@Tag("process")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class ChildrenTest {
    @TempDir
    Path folder;

    @OwnProcess(memory = "256MB", javaOptions = Nodes.QUICK)
    static final class Sleeper {
        @DistributedFunction
        static long pid() {
            return Parser.pid();
        }

        @DistributedFunction(timeLimit = "2s")
        static String nap() throws InterruptedException {
            Thread.sleep(25);
            return TaskContext.current().node().name();
        }
    }

    /// Notes its life in a file, and does what other files ask for.
    @OwnProcess(memory = "256MB", javaOptions = Nodes.QUICK)
    static final class Model implements AutoCloseable {
        private final Path folder;
        private final Thread maker = Thread.currentThread();

        Model(Map<String, String> settings) throws IOException {
            folder = Path.of(settings.get("folder"));
            note("made");
            Await.until(() -> !Files.exists(folder.resolve("slow")));
            if (Files.exists(folder.resolve("broken"))) {
                throw new IOException("no weights");
            }
        }

        private void note(String event) throws IOException {
            Files.writeString(
                    folder.resolve("life"), event + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }

        @DistributedFunction(timeLimit = "1s")
        long pid() {
            return maker.equals(Thread.currentThread()) ? Parser.pid() : 0;
        }

        @Override
        public void close() throws IOException {
            note("closed");
        }
    }

    @OwnProcess(
            calls = 2,
            javaOptions = {Nodes.QUICK, "-Dsaying=a \"b\" c\\d", "-XX:+UseParallelGC"})
    static final class Brief {
        @DistributedFunction
        static String saying() {
            return System.getProperty("saying") + " " + Parser.pid();
        }
    }

    @OwnProcess(javaOptions = "-XX:+NoSuchOption")
    static final class Misspelt {
        @DistributedFunction
        static void run() {}
    }

    private static final Call<Long> MODEL = ChildrenTest_ModelCalls.pid();

    private List<String> life() throws IOException {
        return Files.readAllLines(folder.resolve("life"));
    }

    private Nodes withBudget(long bytes) {
        return Nodes.start(1, folder, "", (_, node) -> node.resource(NeedResources.PROCESS_MEMORY, bytes));
    }

    @Test
    void queuedCallsDoNotTimeOutAndANewWorkerTakesItsShare() throws Exception {
        int count = Trial.size(600, 2_000);
        try (Nodes nodes = Nodes.start(2, folder, "", new ClusterSetup.None())) {
            nodes.cluster().drain("node-2", Duration.ofSeconds(10));
            List<JoinHandle<String>> calls = nodes.spawnAll(count, _ -> ChildrenTest_SleeperCalls.nap());
            calls.getFirst().join();
            nodes.cluster().restart("node-2");
            int share = Collections.frequency(Nodes.joinAll(calls), "node-2");
            assertTrue(share > Trial.size(0, count / 3), "share: " + share);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "maxPerNode", "former jar"})
    void threeClassesShareTheBudgetOfTwoChildrenWithFewStarts(String calls) throws Exception {
        int count = Trial.size(300, 3_000);
        List<Call<Long>> classes = Stream.of(ParserCalls.pid(), ChildrenTest_SleeperCalls.pid(), MODEL)
                .map(each -> switch (calls) {
                    case "maxPerNode" -> each.maxPerNode(1);
                    case "former jar" -> FormerJar.call(each);
                    default -> each;
                })
                .toList();
        try (Nodes nodes = withBudget(512 << 20)) {
            Set<Long> children = new HashSet<>();
            for (JoinHandle<Long> each : nodes.spawnAll(count, number -> classes.get(number % 3))) {
                children.add(each.join());
                assertTrue(children.stream()
                                .flatMap(pid -> ProcessHandle.of(pid).stream())
                                .count()
                        <= 2);
            }
            assertTrue(children.size() < count / 20, "starts: " + children.size());
        }
    }

    @Test
    void aScopeThatFindsItsOwnWindowNeedsFewStartsToo() throws Exception {
        List<Call<Long>> classes = List.of(ParserCalls.pid(), ChildrenTest_SleeperCalls.pid(), MODEL);
        List<Integer> inputs =
                IntStream.range(0, Trial.size(300, 3_000)).boxed().toList();
        Set<Long> children = new HashSet<>();
        try (Nodes nodes = withBudget(512 << 20);
                JoinScope<Long> scope = nodes.client().scope()) {
            for (Outcome<Long> each : scope.each(inputs, number -> classes.get(number % 3))) {
                children.add(((Outcome.Success<Long>) each).value());
            }
        }
        assertTrue(children.size() < inputs.size() / 20, "starts: " + children.size());
    }

    static final class TwoChildren implements ClusterSetup {
        @Override
        public void configure(String name, ClusterRuntimeBuilder node) {
            node.resource(NeedResources.PROCESS_MEMORY, 512 << 20);
        }
    }

    @ClusterTest(nodes = 1, setup = TwoChildren.class)
    void durableCallsTakeTurnsToo(Durable durable) throws InterruptedException {
        List<Call<Long>> classes = List.of(ParserCalls.pid(), ChildrenTest_SleeperCalls.pid(), OrdinaryCalls.pid());
        durable.operator().pause(DurableOperator.ALL_FUNCTIONS);
        List<Submitted<Long>> calls = IntStream.range(0, 300)
                .mapToObj(each -> durable.submit("call-" + each, classes.get(each % 3)))
                .toList();
        durable.operator().resume(DurableOperator.ALL_FUNCTIONS);
        Set<Long> children = new HashSet<>();
        for (Submitted<Long> each : calls) {
            children.add(each.join());
        }
        assertTrue(children.size() < calls.size() / 20, "starts: " + children.size());
    }

    @Test
    void aClassBeyondTheBudgetIsRefusedWithTheRemedy() {
        try (Nodes nodes = withBudget(200 << 20)) {
            assertHas(Nodes.failureOf(nodes.spawn(MODEL)).message(), "200 MB", "256 MB", "-Dhypha.process-memory");
            assertHas(Nodes.failureOf(nodes.spawn(FormerJar.call(MODEL))).message(), "hypha.process-memory");
        }
    }

    @Test
    void aSlowConstructorRunsOnceAndOutsideTheTimeLimit() throws Exception {
        Path slow = Files.createFile(folder.resolve("slow"));
        try (Nodes nodes = withBudget(256 << 20)) {
            JoinHandle<Long> impatient = nodes.spawn(MODEL.within(Duration.ofSeconds(2)));
            List<JoinHandle<Long>> calls = nodes.spawnAll(10, _ -> MODEL);
            assertFalse(assertInstanceOf(Failure.TimedOut.class, Nodes.failureOf(impatient))
                    .exceededTimeLimit());
            Files.delete(slow);
            Set<Long> pids = Set.copyOf(Nodes.joinAll(calls));
            assertEquals(Set.of(nodes.report().children().getFirst().pid()), pids);
        }
        assertEquals(List.of("made", "closed"), life());
        assertEquals(0, folder.resolve("children").toFile().list().length);
    }

    @Test
    void aConstructorThatThrowsIsNamedAndStartsBackOff() throws Exception {
        Path broken = Files.createFile(folder.resolve("broken"));
        try (Nodes nodes = Nodes.start(1, folder, "processes.retry-time=1s", new ClusterSetup.None())) {
            for (JoinHandle<Long> each : nodes.spawnAll(100, _ -> MODEL)) {
                assertHas(
                        assertInstanceOf(Failure.Threw.class, Nodes.failureOf(each))
                                .thrown()
                                .stackTrace(),
                        "HYP-PROC-002",
                        "no weights",
                        "Model.<init>");
            }
            assertTrue(life().size() < 10, life()::toString);
            Files.delete(broken);
            Await.until(() -> nodes.spawn(MODEL).outcome() instanceof Outcome.Success);
            assertHas(
                    Nodes.failureOf(nodes.spawn(ChildrenTest_MisspeltCalls.run())),
                    "before it was ready",
                    "NoSuchOption");
        }
    }

    @Test
    void callsWaitForALaterStartUnlessTheyWouldTimeOut() throws Exception {
        Path broken = Files.createFile(folder.resolve("broken"));
        try (Nodes nodes = Nodes.start(1, folder, "processes.retry-time=5m", new ClusterSetup.None())) {
            List<JoinHandle<Long>> calls = nodes.spawnAll(300, _ -> MODEL);
            Await.until(() -> nodes.ended("start_failed") >= 3);
            Await.until(() -> Nodes.failureOf(nodes.spawn(MODEL.within(Duration.ofSeconds(2))))
                    .message()
                    .contains("no weights"));
            Files.delete(broken);
            assertEquals(300, Nodes.joinAll(calls).size());
        }
    }

    @Test
    void aConstructorThatHangsIsKilled() throws Exception {
        Files.createFile(folder.resolve("slow"));
        try (Nodes nodes = Nodes.start(1, folder, "processes.start-timeout=1s", new ClusterSetup.None())) {
            assertHas(Nodes.failureOf(nodes.spawn(MODEL)), "raise processes.start-timeout");
            assertEquals(List.of(), nodes.report().children());
        }
    }

    @Test
    void anIdleChildIsClosed() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder, "processes.idle-timeout=1s", new ClusterSetup.None())) {
            Nodes.awaitGone(nodes.run(MODEL));
            Await.until(() -> nodes.ended("idle") == 1);
            assertEquals(List.of("made", "closed"), life());
        }
    }

    @Test
    void aChildHasItsOptionsAndIsReplacedAfterItsCalls() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            String first = nodes.run(ChildrenTest_BriefCalls.saying());
            assertHas(first, "a \"b\" c\\d");
            assertEquals(Map.of(Brief.class.getName(), 1L), nodes.metric("hypha.processes.running"));
            assertTrue(nodes.metric("hypha.processes.memory").get(Brief.class.getName()) > 1 << 20);
            assertEquals(first, nodes.run(ChildrenTest_BriefCalls.saying()));
            assertNotEquals(first, nodes.run(ChildrenTest_BriefCalls.saying()));
        }
    }

    @Test
    void forADebuggerTheFunctionRunsInTheNode() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder, "processes.enabled=false", new ClusterSetup.None())) {
            assertEquals(Parser.pid(), nodes.run(MODEL));
        }
        assertEquals(List.of("made", "closed"), life());
    }
}
