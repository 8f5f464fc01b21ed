package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.spi.ServiceMetrics;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AvoidedNodeTest {
    @DistributedFunction(idempotent = true)
    static void store() {
        if (TaskContext.current().node().equals(Placing.A)) {
            throw new IllegalStateException("the disk is full");
        }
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
