package dev.hypha.core.internal.inspection;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Counts the events of a sliding period, to the second. Not thread-safe.
public final class RecentCount {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long periodNanos;
    private final Deque<Second> seconds = new ArrayDeque<>();
    private long sum;

    private static final class Second {
        final long beginNanos;
        long events;

        Second(long beginNanos) {
            this.beginNanos = beginNanos;
        }
    }

    public RecentCount(Duration period) {
        this.periodNanos = period.toNanos();
    }

    public void add(long nowNanos) {
        dropOld(nowNanos);
        if (seconds.isEmpty() || nowNanos - seconds.getLast().beginNanos >= SECOND_NANOS) {
            seconds.add(new Second(nowNanos));
        }
        seconds.getLast().events++;
        sum++;
    }

    public long at(long nowNanos) {
        dropOld(nowNanos);
        return sum;
    }

    private void dropOld(long nowNanos) {
        while (!seconds.isEmpty() && nowNanos - seconds.getFirst().beginNanos >= periodNanos) {
            sum -= seconds.remove().events;
        }
    }
}
