package dev.hypha.stream.internal.cluster;

import dev.hypha.DistributedRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.stream.StreamProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/// The metrics of the jobs that one node drives. Thread safe.
final class DriverMetrics {
    private static final Map<ServiceMetrics, DriverMetrics> BY_NODE = Collections.synchronizedMap(new WeakHashMap<>());

    private final List<DriverTask> drivers = new CopyOnWriteArrayList<>();

    private DriverMetrics(ServiceMetrics metrics) {
        Map.<String, Function<StreamProgress, Optional<Long>>>of(
                        "events", progress -> Optional.of(progress.events()),
                        "results", progress -> Optional.of(progress.published()),
                        "late", progress -> Optional.of(progress.late()),
                        "broken", progress -> Optional.of(progress.broken()),
                        "lag", progress -> progress.eventTime().map(DriverMetrics::age),
                        "checkpoint.age", progress -> progress.checkpointAt().map(DriverMetrics::age))
                .forEach((name, value) -> metrics.provideEach("hypha.stream." + name, () -> read(value)));
    }

    static DriverMetrics of(DistributedRuntime node) {
        return BY_NODE.computeIfAbsent(NodeBridge.of(node).metrics(), DriverMetrics::new);
    }

    private static long age(Instant time) {
        return Duration.between(time, Instant.now()).toSeconds();
    }

    private Map<String, Long> read(Function<StreamProgress, Optional<Long>> value) {
        Map<String, Long> byJob = new HashMap<>();
        drivers.forEach(driver -> Optional.of(driver.progress())
                .filter(progress -> progress.workers() > 0)
                .flatMap(value)
                .ifPresent(number -> byJob.put(driver.name(), number)));
        return byJob;
    }

    void add(DriverTask driver) {
        drivers.add(driver);
    }

    void remove(DriverTask driver) {
        drivers.remove(driver);
    }
}
