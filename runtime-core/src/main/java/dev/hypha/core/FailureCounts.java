package dev.hypha.core;

import dev.hypha.core.internal.inspection.RecentCount;
import java.time.Duration;
import java.util.Optional;

/// Counts the failures of one function, however few of them are remembered. Not thread-safe.
final class FailureCounts {
    private final RecentCount recent = new RecentCount(FunctionActivity.RECENT);
    private long total;
    private Optional<EndedTask> latest = Optional.empty();

    void add(EndedTask failed) {
        recent.add(System.nanoTime());
        total++;
        latest = Optional.of(failed);
    }

    long total() {
        return total;
    }

    FunctionActivity.Ended summary(Optional<Duration> usual) {
        int recently = Math.clamp(recent.at(System.nanoTime()), 0, Integer.MAX_VALUE);
        return new FunctionActivity.Ended(usual, total, recently, latest.filter(_ -> recently > 0));
    }
}
