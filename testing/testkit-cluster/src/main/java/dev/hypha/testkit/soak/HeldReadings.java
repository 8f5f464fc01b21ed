package dev.hypha.testkit.soak;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Tells what the node of a worker process holds. That takes two calls, because a call would count itself.
final class HeldReadings {
    /// If a call takes longer to end, the reading shows it, and the soak asks again.
    static final Duration DELAY = Duration.ofMillis(20);

    private static volatile CompletableFuture<Map<String, Long>> reading = new CompletableFuture<>();

    private HeldReadings() {}

    @DistributedFunction
    static void readSoon() {
        reading = CompletableFuture.supplyAsync(
                NodeBridge.of(TaskContext.current().runtime())::held,
                CompletableFuture.delayedExecutor(DELAY.toMillis(), TimeUnit.MILLISECONDS));
    }

    @DistributedFunction
    static Map<String, Long> lastReading() {
        return reading.getNow(Map.of("unfinished readings", 1L));
    }
}
