package dev.hypha.stream.internal.driver;

import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.worker.Report;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The state of an execution after a round. It does not change.
///
/// @param clockWait for how long the clock still waits before event time follows it
/// @param base the checkpoint from which the execution began
/// @param checkpoint the newest one
/// @param fullMillis for how long in all each output has kept the job from reading, by its step
record Observation(
        long now,
        Barrier barrier,
        long eventTime,
        long clockWait,
        Optional<EventClock.Holder> holder,
        Checkpoint base,
        Checkpoint checkpoint,
        Map<Integer, Long> fullMillis) {
    Checkpoint.Totals totals(Step step) {
        return barrier.totals(step, base);
    }

    /// Reports what has happened since the round before, which the first round of an execution does not have.
    void measure(Plan plan, @Nullable Observation before, Measurements measurements) {
        if (barrier.round().pace().fires()) {
            long events = 0;
            for (Step step : plan.steps()) {
                if (step.work() instanceof Step.Read) {
                    Checkpoint.Totals earlier = before == null
                            ? base.totals().getOrDefault(step.label(), Checkpoint.Totals.ZERO)
                            : before.totals(step);
                    events += totals(step).out() - earlier.out();
                }
            }
            measurements.round(Duration.ofMillis(now - barrier.round().now()), events);
        }
        if (before != null && checkpoint.number() != before.checkpoint.number()) {
            measurements.checkpoint(Duration.ofMillis(now - checkpoint.moment().now()));
        }
    }

    long nextDue(Step step) {
        return barrier.step(step.index())
                .mapToLong(Report.OfStep::nextDue)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /// The share of the time since an earlier observation that the busiest worker has spent in a step.
    double load(Step step, Observation earlier) {
        long[] before = earlier.barrier
                .step(step.index())
                .mapToLong(Report.OfStep::nanos)
                .toArray();
        long[] after =
                barrier.step(step.index()).mapToLong(Report.OfStep::nanos).toArray();
        return Math.min(
                1,
                perSecond(
                                IntStream.range(0, after.length)
                                        .mapToLong(worker -> after[worker] - before[worker])
                                        .max()
                                        .orElse(0),
                                earlier)
                        / 1e9);
    }

    double perSecond(long amount, Observation earlier) {
        return now <= earlier.now ? 0 : 1000.0 * (double) amount / (double) (now - earlier.now);
    }
}
