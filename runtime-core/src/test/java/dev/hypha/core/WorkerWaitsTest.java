package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls of a client that has no worker.
@Timeout(60)
class WorkerWaitsTest {
    private static final RetryPolicy HOUR = RetryPolicy.during(Duration.ofHours(1));

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final Node client = TestNodes.node(
            TestNodes.CLIENT,
            new FakeTransport(network),
            NodeOptions.DEFAULT.withPlacementTimeout(Duration.ofMillis(10)));

    @DistributedFunction(name = "shop.attempt")
    static int attempt() {
        return TaskContext.current().attempt();
    }

    @AfterEach
    void stop() {
        client.kill();
    }

    @Test
    void aCallWaitsWithoutUsingAnAttemptAndTheCallerSaysSo() throws InterruptedException {
        try (LogLines log = new LogLines();
                Node worker = TestNodes.node("worker", new FakeTransport(network), NodeOptions.DEFAULT)) {
            var call = (SpawnedCall<Integer>)
                    client.spawn(WorkerWaitsTestCalls.attempt().retrying(HOUR));
            Await.until(() -> !log.with("HYP-PLACE-005 calls of shop.attempt").isEmpty());
            Await.until(() -> call.known().waitsFor().orElse("").contains("waits for a worker"));
            client.peers().add(worker.listen(Endpoint.parse("memory:worker")));
            assertEquals(1, call.join());
        }
    }

    @Test
    void theWaitEndsWithThePolicyItsRulesOrTheDeadline() {
        Call<Integer> call = WorkerWaitsTestCalls.attempt();
        assertInstanceOf(Failure.Unplaceable.class, failure(call.retrying(RetryPolicy.upTo(3))));
        assertInstanceOf(
                Failure.Unplaceable.class, failure(call.retrying(HOUR.unless(Failure.Unplaceable.class::isInstance))));
        assertInstanceOf(Failure.TimedOut.class, failure(call.retrying(HOUR).within(Duration.ofMillis(100))));
    }

    @Test
    void theTimeOfAPolicyIsTheSumOfItsRemainingPauses() {
        assertEquals(150_000_000, WorkerWaits.pausesAfter(1, RetryPolicy.upTo(3)));
        assertEquals(0, WorkerWaits.pausesAfter(3, RetryPolicy.upTo(3)));
        assertEquals(4_000_000_000L, WorkerWaits.pausesAfter(5_000, RetryPolicy.upTo(5_002)));
        assertEquals(Long.MAX_VALUE, WorkerWaits.pausesAfter(1, RetryPolicy.during(Duration.ofDays(1_000_000))));
    }

    private Failure failure(Call<?> call) {
        return assertThrows(CallFailedException.class, client.spawn(call)::join).failure();
    }
}
