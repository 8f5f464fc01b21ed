package dev.hypha.core.internal.scheduling;

/// How quickly the calls of a [Line] have started lately, whatever they have waited for.
final class RecentStarts {
    private double count;
    private long lastNanos;
    private long longestGapNanos;

    /// @param periodNanos for about how long a start counts
    /// @param arrivedNanos when the call has arrived
    void add(long periodNanos, long arrivedNanos, long now) {
        long gap = now - (count == 0 ? arrivedNanos : lastNanos);
        count = 1 + count * Math.exp(-(double) gap / periodNanos);
        longestGapNanos = Math.max(gap, longestGapNanos - gap); // calls that start in waves have short gaps too
        lastNanos = now;
    }

    /// The number of starts in the period before the last one.
    int count() {
        return (int) Math.round(count);
    }

    long longestGapNanos() {
        return longestGapNanos;
    }

    /// By how much the next start is later than expected.
    long overdueNanos(long now) {
        return now - lastNanos - longestGapNanos;
    }
}
