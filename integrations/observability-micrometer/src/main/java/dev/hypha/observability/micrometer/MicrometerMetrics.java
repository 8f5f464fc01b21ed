package dev.hypha.observability.micrometer;

import dev.hypha.observability.Metric;
import dev.hypha.observability.MetricsProvider;
import dev.hypha.observability.OpenTelemetryMetrics;
import dev.hypha.spi.internal.BackgroundLoop;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.opentelemetry.api.common.Attributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// Reports metrics to a Micrometer registry: sums as counters, values that grow and shrink as gauges, distributions
/// as timers with buckets at [OpenTelemetryMetrics#boundaries].
///
/// ```java
/// RuntimeMetrics metrics = RuntimeMetrics.of(MicrometerMetrics.in(registry));
/// ClusterRuntime runtime = ClusterRuntime.builder().listener(metrics).start();
/// ```
///
/// Micrometer must know a meter before it is read, but a function or an outcome is only known when it first occurs.
/// So a virtual thread looks for new ones every few seconds: they appear with that delay, and include all earlier
/// counts.
public final class MicrometerMetrics implements MetricsProvider {
    /// The default time between two searches for new meters.
    public static final Duration PERIOD = Duration.ofSeconds(5);

    private static final double NANOS_PER_SECOND = 1e9;

    private final MeterRegistry registry;
    private final List<MeterFamily> families = new CopyOnWriteArrayList<>();
    private final List<Timer> timers = new CopyOnWriteArrayList<>();
    private final BackgroundLoop looking;

    private MicrometerMetrics(MeterRegistry registry, Duration period) {
        this.registry = registry;
        this.looking = new BackgroundLoop("hypha-micrometer", () -> {
                    families.forEach(MeterFamily::look);
                    return period;
                })
                .startAfter(period);
    }

    /// Reports metrics to a registry.
    ///
    /// @param registry the application's registry
    /// @return a provider, which must be closed
    public static MicrometerMetrics in(MeterRegistry registry) {
        return in(registry, PERIOD);
    }

    /// Reports metrics to a registry, with another period.
    ///
    /// @param registry the application's registry
    /// @param period the time between two searches for new meters
    /// @return a provider, which must be closed
    public static MicrometerMetrics in(MeterRegistry registry, Duration period) {
        if (!period.isPositive()) {
            throw new IllegalArgumentException("the period must be positive, was " + period);
        }
        return new MicrometerMetrics(registry, period);
    }

    @Override
    public void register(Metric metric, Reading reading) {
        if (metric.kind() == Metric.Kind.HISTOGRAM) {
            throw new IllegalArgumentException(metric.name() + " is recorded as it happens, and not read");
        }
        MeterFamily family = new MeterFamily(registry, metric, reading);
        families.add(family);
        family.look();
    }

    @Override
    public Histogram histogram(Metric metric) {
        Duration[] buckets = OpenTelemetryMetrics.boundaries().stream()
                .map(seconds -> Duration.ofNanos(Math.round(seconds * NANOS_PER_SECOND)))
                .toArray(Duration[]::new);
        return attributes -> {
            Timer timer = Timer.builder(metric.name())
                    .description(metric.description())
                    .tags(tags(attributes))
                    .serviceLevelObjectives(buckets)
                    .register(registry);
            timers.add(timer);
            return value -> timer.record(Math.round(value * NANOS_PER_SECOND), TimeUnit.NANOSECONDS);
        };
    }

    static Tags tags(Attributes attributes) {
        List<Tag> tags = new ArrayList<>();
        attributes.forEach((key, value) -> tags.add(Tag.of(key.getKey(), String.valueOf(value))));
        return Tags.of(tags);
    }

    /// Removes all its meters from the registry.
    @Override
    public void close() {
        looking.close();
        families.forEach(MeterFamily::close);
        families.clear();
        timers.forEach(registry::remove);
        timers.clear();
    }
}
