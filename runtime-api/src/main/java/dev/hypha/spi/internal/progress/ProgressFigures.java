package dev.hypha.spi.internal.progress;

import java.time.Duration;
import java.util.Optional;

/// How far some work is, and the speed and the time left that follow from that.
///
/// @param done units of work that have ended, including failed and remembered ones
/// @param total units in all, 0 if not known
/// @param failed units of work that failed
/// @param remembered units of work that an earlier run has done, which say nothing about the speed
public record ProgressFigures(long done, long total, long failed, long remembered) {
    /// The figures of calls.
    ///
    /// @param succeeded including the remembered ones
    /// @param remembered may be ahead of `succeeded`, as the two are not read at one moment
    public static ProgressFigures ofCalls(long succeeded, long failed, long total, long remembered) {
        return new ProgressFigures(succeeded + failed, total, failed, Math.min(remembered, succeeded));
    }

    /// The units of work that this run has done without a failure.
    public long succeeded() {
        return done - failed - remembered;
    }

    /// Empty until this run has ended a unit of work.
    ///
    /// @param elapsed since the work began
    public Optional<Double> perSecond(Duration elapsed) {
        return done > remembered
                ? Optional.of((done - remembered) / Math.max(elapsed.toNanos() / 1e9, 1e-3))
                : Optional.empty();
    }

    /// In whole seconds. Empty without a speed or a total, and when nothing is left. Also empty instead of zero, as the
    /// mean speed says nothing about the last few units, which may be stragglers.
    ///
    /// @param elapsed since the work began
    public Optional<Duration> left(Duration elapsed) {
        return perSecond(elapsed)
                .filter(_ -> done < total)
                .map(speed -> Duration.ofSeconds(Math.round((total - done) / speed)))
                .filter(Duration::isPositive);
    }
}
