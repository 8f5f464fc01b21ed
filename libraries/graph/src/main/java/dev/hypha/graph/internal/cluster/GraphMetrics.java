package dev.hypha.graph.internal.cluster;

import dev.hypha.graph.Command;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobProgress.Phase;
import dev.hypha.graph.internal.engine.DriverEffect;
import dev.hypha.jobs.internal.JobMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Measures a graph job by the decisions of its driver, so that workers do nothing for it. For the driver's thread.
final class GraphMetrics {
    private final JobMetrics metrics;
    private final LongSupplier nanoTime;
    private volatile JobProgress last = JobProgress.NONE;
    private volatile boolean isHeld;

    // When each of these began, while it is under way.
    private @Nullable Long superstep;
    private @Nullable Long checkpoint;
    private @Nullable Long recovery;

    /// @param isSuccessor whether the job has had a driver before
    GraphMetrics(JobMetrics metrics, boolean isSuccessor, LongSupplier nanoTime) {
        this.metrics = metrics;
        this.nanoTime = nanoTime;
        this.recovery = isSuccessor ? nanoTime.getAsLong() : null;
        metrics.gauge("hypha.graph.active", () -> Optional.of(last.active()));
        metrics.gauge("hypha.graph.waiting", () -> Optional.of(last.phase() == Phase.INIT && !isHeld ? 1L : 0L));
        metrics.count("hypha.graph.supersteps", 0);
        metrics.count("hypha.graph.messages", 0);
    }

    /// Called when a job without workers is paused or resumed. The pause is not part of a recovery.
    void hold(boolean now) {
        isHeld = now;
        recovery = null;
    }

    void decided(JobProgress progress, List<DriverEffect> effects) {
        long now = nanoTime.getAsLong();
        if (superstep != null && progress.superstep() > last.superstep()) {
            metrics.time("hypha.graph.superstep.duration", Duration.ofNanos(now - superstep));
            metrics.count("hypha.graph.supersteps", 1);
            metrics.count("hypha.graph.messages", progress.messages());
            superstep = null;
        }
        if (checkpoint != null && progress.checkpointed() != last.checkpointed()) {
            metrics.time("hypha.graph.checkpoint.duration", Duration.ofNanos(now - checkpoint));
            checkpoint = null;
        }
        if (recovery != null && last.phase() == Phase.BEGIN && hasBegun(progress.phase())) {
            metrics.time("hypha.graph.recovery.duration", Duration.ofNanos(now - recovery));
            recovery = null;
        }
        last = progress;
        effects.forEach(effect -> begin(effect, now));
    }

    private static boolean hasBegun(Phase phase) {
        return switch (phase) {
            case SUPERSTEP, COMMIT, PAUSED, FINISH -> true;
            default -> false;
        };
    }

    private void begin(DriverEffect effect, long now) {
        switch (effect) {
            case DriverEffect.Send(var _, Command.Step _) -> superstep = now;
            case DriverEffect.BeginCheckpoint _ -> checkpoint = now;
            case DriverEffect.Launch _ -> {
                superstep = null;
                checkpoint = null;
                recovery = recovery == null ? now : recovery;
            }
            default -> {}
        }
    }
}
