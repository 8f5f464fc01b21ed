package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.ServiceMetrics;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobMetricsTest {
    private final ServiceMetrics node = new ServiceMetrics();

    @Test
    void jobsOfOneNameAreAddedUpAndOnlyTheirCountersOutlastThem() {
        try (JobMetrics first = new JobMetrics(node, "ranks")) {
            first.gauge("gauge", () -> Optional.of(1L));
            first.count("counter", 10);
            try (JobMetrics second = new JobMetrics(node, "ranks")) {
                second.gauge("gauge", () -> Optional.of(2L));
                second.count("counter", 20);
                assertEquals(Map.of("ranks", 3L), node.read("gauge"));
            }
            assertEquals(Map.of("ranks", 1L), node.read("gauge"));
        }
        assertEquals(Map.of(), node.read("gauge"));
        assertEquals(Map.of("ranks", 30L), node.read("counter"));
    }

    @Test
    void theNumberOfNamesIsLimited() {
        for (int job = 0; job < JobMetrics.NAMES_MAX + 7; job++) {
            try (JobMetrics metrics = new JobMetrics(node, "job-" + job)) {
                metrics.count("counter", 1);
            }
        }
        assertEquals(JobMetrics.NAMES_MAX + 1, node.read("counter").size());
        assertEquals(7, node.read("counter").get("_other"));
    }
}
