package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinScope;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.testkit.internal.Await;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A worker with one processor runs one call that does not end, so each other call counts as much as that has used.
@Timeout(240)
class WaitingWorkTest {
    private final AtomicReference<NodeReadings> readings = new AtomicReference<>();
    private final ClusterRuntime worker = ClusterRuntime.builder()
            .listen("tcp://127.0.0.1:0")
            .resource("hypha.processors", 1)
            .listener(new RuntimeListener() {
                @Override
                public void nodeStarted(NodeReadings started) {
                    readings.set(started);
                }
            })
            .start();
    private final ClusterRuntime client = ClusterRuntime.builder()
            .client()
            .peers(worker.endpoint().orElseThrow().toString())
            .start();
    private final long begun = System.nanoTime();

    @DistributedFunction(processors = 1)
    static int hold(String input) throws InterruptedException {
        new CountDownLatch(1).await();
        return input.length();
    }

    @AfterEach
    void stop() {
        client.close();
        worker.close();
    }

    /// Never more than the number of calls that are counted, because the running call is younger than the test.
    private double calls() {
        return (double) readings.get().waitingWork().toNanos() / (double) (System.nanoTime() - begun);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inputsBeyondAWindowCountUntilTheirScopeEnds(boolean onWorker) {
        try (JoinScope<Integer> other = client.scope(1)) {
            assertTrue(other.each(List.of(""), WaitingWorkTestCalls::hold)
                    .iterator()
                    .hasNext());
            Await.until(() -> readings.get().running() == 1);
            try (JoinScope<Integer> scope = (onWorker ? worker : client).scope(3)) {
                assertTrue(scope.each(Collections.nCopies(1_000, ""), WaitingWorkTestCalls::hold)
                        .iterator()
                        .hasNext());
                assertTrue(Await.value(this::calls, it -> it > 500) <= 1_000);
            }
            Await.until(() -> readings.get().waitingWork().isZero());
        }
    }

    @Test
    void callsCountThatTheConnectionHasNoCreditFor() throws InterruptedException {
        String input = "x".repeat(1 << 20);
        try (JoinScope<Integer> scope = client.scope(1_000)) {
            for (int i = 0; i < 70; i++) {
                var _ = scope.spawn(WaitingWorkTestCalls.hold(input));
            }
            assertTrue(Await.value(this::calls, it -> it > 45) <= 70);
            assertTrue(readings.get().queued() < 45);
        }
    }
}
