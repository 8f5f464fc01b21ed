package dev.hypha.stream.internal.cluster;

import dev.hypha.jobs.internal.JobMetrics;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamProgress.Phase;
import dev.hypha.stream.internal.driver.Measurements;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The metrics of one driver. They come from the reports of rounds, so workers do nothing for them.
final class DriverMetrics implements Measurements {
    private final JobMetrics metrics;
    private volatile boolean isWaiting = true;

    /// When the recovery began that is under way.
    private @Nullable Long recovery;

    /// @param isSuccessor whether the job has had a driver before
    DriverMetrics(JobMetrics metrics, boolean isSuccessor, Supplier<StreamProgress> current) {
        this.metrics = metrics;
        this.recovery = isSuccessor ? System.nanoTime() : null;
        Map.<String, Function<StreamProgress, Optional<Long>>>of(
                        "events", progress -> Optional.of(progress.events()),
                        "results", progress -> Optional.of(progress.published()),
                        "results.waiting", progress -> Optional.of(unpublished(progress)),
                        "late", progress -> Optional.of(progress.late()),
                        "broken", progress -> Optional.of(progress.broken()),
                        "lag", progress -> progress.eventTime().map(DriverMetrics::age),
                        "checkpoint.age",
                                progress -> progress.checkpointAt()
                                        .map(at -> progress.phase() == Phase.PAUSED ? 0 : age(at)))
                .forEach((name, value) -> metrics.gauge(
                        "hypha.stream." + name,
                        () -> Optional.of(current.get())
                                .filter(progress -> progress.workers() > 0)
                                .flatMap(value)));
        metrics.gauge("hypha.stream.waiting", () -> Optional.of(isWaiting ? 1L : 0L));
        metrics.count("hypha.stream.read", 0);
    }

    private static long unpublished(StreamProgress progress) {
        return progress.steps().stream()
                .filter(step -> step.kind().equals("output"))
                .mapToLong(step -> step.in() - step.out())
                .sum();
    }

    private static long age(Instant time) {
        return Duration.between(time, Instant.now()).toSeconds();
    }

    @Override
    public void round(Duration time, long events) {
        metrics.time("hypha.stream.round.duration", time);
        metrics.count("hypha.stream.read", events);
    }

    @Override
    public void checkpoint(Duration time) {
        metrics.time("hypha.stream.checkpoint.duration", time);
    }

    @Override
    public void entered(Phase phase) {

        isWaiting = phase == Phase.STARTING || phase == Phase.RECOVERING;
        if (recovery != null && !isWaiting) {
            if (phase == Phase.RUNNING) {
                metrics.time("hypha.stream.recovery.duration", Duration.ofNanos(System.nanoTime() - recovery));
            }
            recovery = null;
        }
    }

    @Override
    public void lost() {
        isWaiting = true;
        recovery = recovery == null ? System.nanoTime() : recovery;
    }
}
