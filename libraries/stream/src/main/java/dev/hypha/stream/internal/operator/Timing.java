package dev.hypha.stream.internal.operator;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.UnitlessTimes;
import dev.hypha.text.internal.WrittenTime;
import java.time.Duration;
import java.time.Instant;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives events their times, and reports how far these have come. A time far ahead of both the clock and the earlier
/// events is not reported: it would close all windows before it.
public final class Timing implements Operator {
    /// How far ahead a time may be.
    public static final long AHEAD_MAX = Duration.ofDays(1).toMillis();

    /// The years 0 to 9999. A later time is usually a number in the wrong unit.
    static final long TIME_MAX = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

    private static final long TIME_MIN = Instant.parse("0000-01-01T00:00:00Z").toEpochMilli();
    private static final long WARNING_MILLIS = 60_000;
    private static final Logger LOG = LoggerFactory.getLogger(Timing.class);

    private final ToLongFunction<Object> time;
    private final boolean hasRealClock;
    private final boolean suspectsSeconds;
    private final StepContext context;
    /// The latest time that was reported.
    private long reached = Long.MIN_VALUE;

    private long warnedAt = Long.MIN_VALUE;

    /// Creates the operator of one worker.
    ///
    /// @param hasRealClock false in a simulation, whose clock says nothing about its events
    /// @param suspectsSeconds whether the first times are reported if they look like seconds that were read as
    ///     milliseconds
    public Timing(ToLongFunction<Object> time, boolean hasRealClock, boolean suspectsSeconds, StepContext context) {
        this.time = time;
        this.hasRealClock = hasRealClock;
        this.suspectsSeconds = suspectsSeconds;
        this.context = context;
    }

    @Override
    public void accept(Batch batch) {
        batch.timeBy(time);
        if (batch.earliest() < TIME_MIN || batch.latest() > TIME_MAX) {
            throw refusal(
                    batch.latest() > TIME_MAX ? batch.latest() : batch.earliest(),
                    "outside the years 0 to 9999; check its unit, or filter such events before timedBy");
        }
        reached = Math.max(reached, context.latestEvent());
        if (reached == Long.MIN_VALUE) {
            begin(batch.earliest());
        }
        long latest = !hasRealClock || batch.latest() <= limit() ? batch.latest() : latestPlausible(batch);
        reached = Math.max(reached, latest);
        context.observe(latest);
        context.forward(batch);
    }

    private void begin(long first) {
        if (hasRealClock
                && suspectsSeconds
                && UnitlessTimes.isPresent(first)
                && first <= (context.now() + AHEAD_MAX) / 1000) {
            String doubt = "which as seconds would be " + Instant.ofEpochSecond(first);
            if (UnitlessTimes.has(first)) {
                throw refusal(
                        first,
                        doubt + "; set the source's option time-unit to seconds, or to milliseconds if 1970 is meant");
            }
            LOG.warn(
                    "an event at {} has the time {}, {}; use timedByMillis if 1970 is meant",
                    context.label(),
                    Instant.ofEpochMilli(first),
                    doubt);
        }
        if (hasRealClock && suspectsSeconds && WrittenTime.isDigitsOfDate(Long.toString(first))) {
            LOG.warn(
                    "an event at {} has the time {}; if {} is a date, set the source's options time-pattern, such as yyyyMMdd, and time-zone",
                    context.label(),
                    Instant.ofEpochMilli(first),
                    first);
        }
        reached = first;
    }

    private long limit() {
        return Math.max(reached, context.now()) + AHEAD_MAX;
    }

    private long latestPlausible(Batch batch) {
        long latest = Long.MIN_VALUE;
        for (int row = 0; row < batch.size(); row++) {
            long each = batch.times()[row];
            if (each <= limit()) {
                latest = Math.max(latest, each);
                reached = Math.max(reached, each);
            } else if (context.now() - WARNING_MILLIS >= warnedAt) {
                warnedAt = context.now();
                LOG.warn(
                        "an event at {} has the time {}, more than a day ahead of the clock and of all events before it; it waits in its window, and does not move event time",
                        context.label(),
                        Instant.ofEpochMilli(each));
            }
        }
        return latest;
    }

    private StreamException refusal(long millis, String why) {
        return new StreamException(
                StreamException.Kind.INPUT,
                "an event at " + context.label() + " has the time " + Instant.ofEpochMilli(millis) + ", " + why);
    }
}
