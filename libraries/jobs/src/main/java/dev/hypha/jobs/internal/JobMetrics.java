package dev.hypha.jobs.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.ServiceMetrics;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// The metrics of one driver or worker, under the name of its job. Jobs of one name on one node are added up. Thread
/// safe.
public final class JobMetrics implements AutoCloseable {
    /// A counter keeps the values of jobs that have ended, so that a job is seen that lasts less than the time between
    /// two exports. Beyond this many names, jobs are counted together.
    static final int NAMES_MAX = 100;

    private static final String OTHER = "_other";
    private static final Map<ServiceMetrics, OfNode> BY_NODE = Collections.synchronizedMap(new WeakHashMap<>());

    private final ServiceMetrics metrics;
    private final OfNode node;
    private final String job;

    /// By the names of metrics.
    private record OfNode(
            Map<String, Map<String, Long>> counters, Map<String, Map<JobMetrics, Supplier<Optional<Long>>>> gauges) {}

    /// Begins the metrics of a driver.
    ///
    /// @param job the job's name
    public JobMetrics(ServiceMetrics metrics, String job) {
        this.metrics = metrics;
        this.node =
                BY_NODE.computeIfAbsent(metrics, _ -> new OfNode(new ConcurrentHashMap<>(), new ConcurrentHashMap<>()));
        this.job = job;
    }

    /// Begins the metrics of a driver on a node.
    public static JobMetrics of(DistributedRuntime node, String job) {
        return new JobMetrics(NodeBridge.of(node).metrics(), job);
    }

    /// Exports a value until [#close].
    ///
    /// @param value empty while it is not known; must not block
    public void gauge(String metric, Supplier<Optional<Long>> value) {
        node.gauges
                .computeIfAbsent(metric, _ -> {
                    Map<JobMetrics, Supplier<Optional<Long>>> drivers = new ConcurrentHashMap<>();
                    metrics.provideEach(metric, () -> read(drivers));
                    return drivers;
                })
                .put(this, value);
    }

    private static Map<String, Long> read(Map<JobMetrics, Supplier<Optional<Long>>> drivers) {
        Map<String, Long> byJob = new HashMap<>();
        drivers.forEach((driver, value) -> value.get().ifPresent(it -> byJob.merge(driver.job, it, Long::sum)));
        return byJob;
    }

    /// Adds to a counter.
    public void count(String metric, long amount) {
        Map<String, Long> byJob = node.counters.computeIfAbsent(metric, _ -> {
            Map<String, Long> counts = new ConcurrentHashMap<>();
            metrics.provideEach(metric, () -> Map.copyOf(counts));
            return counts;
        });
        byJob.merge(byJob.size() < NAMES_MAX || byJob.containsKey(job) ? job : OTHER, amount, Long::sum);
    }

    /// Records a value of a histogram. One that is negative, because a clock was set back, is left out.
    public void time(String metric, Duration time) {
        if (!time.isNegative()) {
            metrics.record(metric, (double) time.toNanos() / 1e9);
        }
    }

    @Override
    public void close() {
        node.gauges.values().forEach(drivers -> drivers.remove(this));
    }
}
