package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.ServiceMetrics;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class UndeclaredMetricTest {
    @Test
    void theLogNamesOnceEachMetricThatIsNotExported() throws InterruptedException {
        try (LogLines log = new LogLines()) {
            ServiceMetrics metrics = new ServiceMetrics();
            metrics.provide(NodeHealth.METRIC, () -> 1);
            metrics.provide("shop.orders", () -> 1);
            metrics.record("shop.wait", 1);
            metrics.record("shop.wait", 2);
            new ServiceMetrics().record(NodeHealth.METRIC, 1);
            Await.until(() -> log.with("HYP-OBS-002").size() >= 3); // another thread writes the lines

            assertEquals(
                    List.of(
                            "hypha.placement.avoided as a histogram",
                            "shop.orders as a counter or gauge",
                            "shop.wait as a histogram"),
                    log.with("WARNING HYP-OBS-002").stream()
                            .map(line -> line.replaceFirst(
                                    ".* the metric (\\S+) is not exported.*( as a [a-z ]+);.*", "$1$2"))
                            .sorted()
                            .toList());
        }
    }
}
