package dev.hypha.core;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.caller.RepeatedArguments;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The warning about a large argument that many calls send.
class RepeatedArgumentsTest {
    private static final int BYTES = 1_000_000;
    private static final int CALLS = 40;

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final LogLines log = new LogLines();
    private final Node callee = TestNodes.node("callee", new FakeTransport(network), Map.of());
    private final Node caller = TestNodes.node("caller", new FakeTransport(network), Map.of());

    @DistributedFunction
    static void classify(String name, byte[] model, int number) {}

    @DistributedFunction
    static void search(int from, String book) {}

    @BeforeEach
    void connect() throws InterruptedException {
        caller.peers().add(callee.listen(new Endpoint.Memory("repeated")));
        assertTrue(caller.peers().awaitConnected(ChannelFixture.WAIT));
    }

    @AfterEach
    void close() {
        caller.kill();
        callee.kill();
        log.close();
    }

    private void run(int count, IntFunction<Call<Void>> call) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            caller.spawn(call.apply(i).on(Placement.onNode(callee.id()))).join();
        }
    }

    /// The log keeps its order, so one more warning shows that the earlier ones are written.
    private List<String> warningsOf(String function) throws InterruptedException {
        run(CALLS, i -> RepeatedArgumentsTestCalls.search(i, "a".repeat(BYTES)));
        Await.until(() -> !log.with("as the argument 'book'").isEmpty());
        return log.with(function + " send the same");
    }

    @Test
    void anEqualArgumentBetweenDifferentOnesGetsOneWarning() throws InterruptedException {
        run(CALLS, i -> RepeatedArgumentsTestCalls.classify("x".repeat(i), new byte[BYTES], i));
        List<String> warnings = warningsOf("classify");
        assertEquals(1, warnings.size());
        assertHas(warnings.getFirst(), "HYP-CALL-022", "1000 KB", "'model'", "shared value");
    }

    @Test
    void argumentsThatDifferInOneByteGetNone() throws InterruptedException {
        byte[] reused = new byte[BYTES];
        run(CALLS, i -> {
            reused[123_457] = (byte) i;
            return RepeatedArgumentsTestCalls.classify("equal, but small", reused, 0);
        });
        assertEquals(List.of(), warningsOf("classify"));
    }

    /// An immutable argument is encoded for each attempt.
    @DistributedFunction(idempotent = true)
    static void failsOften(String text) {
        if (TaskContext.current().attempt() < CALLS) {
            throw new IllegalStateException("planned");
        }
    }

    @Test
    void retriesGetNone() throws InterruptedException {
        RetryPolicy often = new RetryPolicy(CALLS, Duration.ZERO, Duration.ZERO);
        run(1, _ -> RepeatedArgumentsTestCalls.failsOften("a".repeat(BYTES)).retrying(often));
        assertEquals(List.of(), warningsOf("failsOften"));
    }

    @Test
    void theCallsOfLibrariesGetNone() throws InterruptedException {
        RepeatedArguments repeated = new RepeatedArguments();
        Object arguments =
                RepeatedArgumentsTestCalls.classify("", new byte[BYTES], 0).arguments();
        for (int i = 0; i < CALLS; i++) {
            repeated.sent(
                    "dev.hypha.graph.load",
                    arguments,
                    BYTES,
                    caller.parts().base().values());
        }
        assertEquals(List.of(), warningsOf("dev.hypha.graph.load"));
    }
}
