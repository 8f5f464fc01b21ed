package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.ProcessorLoad;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.UnusableClasses;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a worker does when the initializer of a class has run out of memory.
@Timeout(120)
class UnusableClassTest {
    private static final Placement WORKER = Placement.onNode(new NodeId("worker"));
    private static final NodeId OTHER = new NodeId("other");

    private static final class Large {
        private static final byte[] TABLE = new byte[100 << 20];
    }

    private static final class Faulty {
        private static final int NUMBER = Integer.parseInt("none");
    }

    @DistributedFunction
    static int useLarge() {
        return Large.TABLE.length;
    }

    @DistributedFunction
    static int useFaulty() {
        return Faulty.NUMBER;
    }

    @DistributedFunction
    static int useLargeOnWorker() throws InterruptedException {
        return TaskContext.current()
                .runtime()
                .spawn(UnusableClassTestCalls.useLarge().on(WORKER))
                .join();
    }

    /// Fails only once, so it forms no series of errors.
    @DistributedFunction
    static int useLargeAsOwnWork() {
        try {
            return useLarge();
        } catch (NoClassDefFoundError e) {
            new ErrorGuard("rare work").failed(e);
            return 0;
        }
    }

    private static JvmCommand worker() {
        return JvmCommand.of(NodeMain.class, "--name", "worker", "--listen", "tcp://127.0.0.1:0")
                .options("-Xmx72m");
    }

    private static ClusterRuntime client(ChildJvm worker) {
        return ClusterRuntime.builder().client().peers(worker.endpoint()).start();
    }

    private static void assertFails(ClusterRuntime caller, Call<?> call, String text) {
        String message = String.valueOf(
                assertThrows(CallFailedException.class, () -> caller.spawn(call).join())
                        .getMessage());
        assertTrue(message.contains(text), message);
    }

    private static boolean anyIsStuck(ClusterRuntime client) throws InterruptedException {
        return client.operator().processors().answered().values().stream().anyMatch(ProcessorLoad::stuck);
    }

    @Test
    @Tag("process")
    void onlyTheWorkerWithTheClassAsksForARestartAndIsAvoided() throws Exception {
        try (ChildJvm worker = worker().start();
                ClusterRuntime other = ClusterRuntime.builder()
                        .node("other")
                        .listen("tcp://127.0.0.1:0")
                        .peers(worker.endpoint())
                        .start();
                ClusterRuntime client = client(worker)) {
            Call<Integer> large = UnusableClassTestCalls.useLarge().on(WORKER);
            Call<Integer> parent = UnusableClassTestCalls.useLargeOnWorker().on(Placement.onNode(OTHER));
            Await.until(() -> other.explain(large).chosen().isPresent()
                    && client.explain(parent).chosen().isPresent());
            assertFails(client, UnusableClassTestCalls.useFaulty().on(WORKER), "ExceptionInInitializerError");
            assertFails(client, UnusableClassTestCalls.useFaulty().on(WORKER), "NoClassDefFoundError");
            assertFalse(anyIsStuck(client), "a restart does not mend a bug");

            assertFails(client, large, "OutOfMemoryError");
            assertFails(client, parent, "NoClassDefFoundError");

            worker.await("HYP-RUN-021 node worker needs a restart");
            assertTrue(anyIsStuck(client));
            assertFalse(other.inspection().isStuck());
            List<JoinHandle<Void>> busy = new ArrayList<>();
            for (int i = 0; i < 8; i++) { // without avoidance, the idle worker would be chosen
                busy.add(client.spawn(HarmfulCalls.reportAndWait().on(Placement.onNode(OTHER))));
            }
            Await.until(() -> IntStream.range(0, 50)
                    .allMatch(
                            _ -> client.explain(HarmfulCalls.zeros(1)).chosen().equals(Optional.of(OTHER))));
            busy.forEach(JoinHandle::cancel);
        }
    }

    @Test
    @Tag("process")
    void theCommandInitializesItsClassesEarlyAndExitsIfItsOwnWorkLacksOne() throws Exception {
        try (ChildJvm worker = worker().options("-Xlog:class+init").start();
                ClusterRuntime client = client(worker)) {
            String start = worker.output().substring(0, worker.output().indexOf("listens at"));
            for (String name : List.of("transport/CloseReason$Kind", "core/internal/frames/OutcomeFrame")) {
                assertTrue(start.contains("Initializing 'dev/hypha/" + name + "'"), name);
            }
            assertFails(client, UnusableClassTestCalls.useLarge(), "OutOfMemoryError");

            var _ = client.spawn(UnusableClassTestCalls.useLargeAsOwnWork());

            assertEquals(4, worker.awaitExit());
        }
    }

    @Test
    void theClassesToInitializeExist() throws ClassNotFoundException {
        for (String name : FailureClasses.NAMES) {
            assertEquals(name, Class.forName(name).getNestHost().getName());
        }
    }

    @Test
    void aLambdaThatCouldNotBeLinkedMakesItsClassUnusableUnlessItIsTheApplications() {
        String netty = "hypha.shaded.io.netty.bootstrap.Bootstrap";
        assertEquals(Optional.of(netty), UnusableClasses.in(unlinkedIn(netty)));
        assertEquals(Optional.empty(), UnusableClasses.in(unlinkedIn("shop.Orders")));
    }

    private static Error unlinkedIn(String name) {
        Error repeated = new BootstrapMethodError("bootstrap method initialization exception");
        repeated.setStackTrace(new StackTraceElement[] {new StackTraceElement(name, "connect", null, 1)});
        return repeated;
    }
}
