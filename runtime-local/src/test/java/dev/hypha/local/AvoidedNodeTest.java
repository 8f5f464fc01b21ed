package dev.hypha.local;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Call;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.spi.ServiceMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class AvoidedNodeTest {
    @DistributedFunction(idempotent = true)
    static void store() {
        if (TaskContext.current().node().equals(Placing.A)) {
            throw new IllegalStateException("the disk is full");
        }
    }

    @DistributedFunction(idempotent = true)
    static String convert(String lacking) throws IOException {
        String node = TaskContext.current().node().name();
        if (lacking.contains(node)) {
            var _ = new ProcessBuilder("no-such-program").start();
        }
        return node;
    }

    @DistributedFunction(idempotent = true)
    static String script(String ofA) throws IOException, InterruptedException {
        TaskContext task = TaskContext.current();
        var _ = task.run("sh", "-c", task.node().equals(Placing.A) ? ofA : "true");
        return task.node().name();
    }

    @DistributedFunction
    static void storeOnce() {
        store();
    }

    @Test
    void aCallWithoutRetriesLeavesANodeThatLacksItsProgram() throws InterruptedException {
        try (LocalRuntime runtime =
                Placing.client().node("a").node("b").node("c").start()) {
            for (int i = 0; i < 20; i++) {
                assertEquals(
                        "b", runtime.spawn(AvoidedNodeTestCalls.convert("a c")).join());
            }
            assertEquals(Map.of("a", 1L, "c", 1L), avoided(runtime));
        }
    }

    @Test
    @Tag("process")
    @DisabledOnOs(OS.WINDOWS)
    void aShellThatFindsNoProgramCountsAsOneThatCannotStart() throws InterruptedException {
        try (LocalRuntime runtime = Placing.client().node("a").node("b").start()) {
            for (int i = 0; i < 4; i++) {
                assertEquals(
                        "b",
                        runtime.spawn(AvoidedNodeTestCalls.script("no-such-program"))
                                .join());
            }
            assertEquals(Map.of("a", 1L), avoided(runtime));
        }
    }

    @Test
    void aProgramThatAllNodesLackFailsItsCall() throws InterruptedException {
        try (LocalRuntime runtime = Placing.client().node("a").node("b").start()) {
            for (int i = 0; i < 5; i++) {
                assertHas(
                        Placing.failure(runtime.spawn(AvoidedNodeTestCalls.convert("a b")))
                                .message(),
                        "no-such-program");
            }
            assertEquals(Map.of(), avoided(runtime));
        }
    }

    /// The pause between trials is at most a second by then.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("large")
    void noCallFailsOnANodeThatIsAvoided(boolean isIdempotent) throws InterruptedException {
        Call<Void> call = isIdempotent ? AvoidedNodeTestCalls.store() : AvoidedNodeTestCalls.storeOnce();
        try (LocalRuntime runtime = Placing.client().node("a").node("b").start()) {
            while (avoided(runtime).isEmpty()) {
                var _ = runtime.spawn(call).outcome();
            }
            for (int i = 0; i < 150; i++) {
                runtime.spawn(call).join();
                Thread.sleep(10);
            }
        }
    }

    private static Map<String, Long> avoided(LocalRuntime runtime) {
        return runtime.services().metrics().read("hypha.placement.avoided");
    }

    @Test
    void theMetricOfTheCallerNamesTheNode() throws InterruptedException {
        try (LocalRuntime runtime = Placing.client().node("a").node("b").start()) {
            ServiceMetrics metrics = runtime.services().metrics();
            RetryPolicy twice = new RetryPolicy(2, Duration.ofMillis(1), Duration.ofMillis(1));
            while (metrics.read("hypha.placement.avoided").isEmpty()) {
                runtime.spawn(AvoidedNodeTestCalls.store().retrying(twice)).join();
            }
            assertEquals(Map.of("a", 1L), metrics.read("hypha.placement.avoided"));
        }
    }
}
