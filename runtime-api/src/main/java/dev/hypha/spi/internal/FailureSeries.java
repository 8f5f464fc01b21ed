package dev.hypha.spi.internal;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Decides which failures of a repeated round are logged: each reason once, until the rounds have gone well. Not
/// thread safe.
public final class FailureSeries {
    /// A round that has lasted so long has worked before it failed.
    private static final Duration WELL = Duration.ofMinutes(1);

    /// Messages may differ each time, as by an address.
    private static final int REASONS_MAX = 10;

    private final Set<String> reasons = new HashSet<>();
    private final Set<Class<?>> classes = new HashSet<>();

    /// Creates it without failures.
    public FailureSeries() {}

    /// Records a failure, and returns whether it should be logged. Numbers in its message make no new reason.
    ///
    /// @param round how long the failed round has run
    public boolean isNew(Throwable failure, Duration round) {
        if (round.compareTo(WELL) >= 0) {
            end();
        }
        return (classes.add(failure.getClass()) || reasons.size() < REASONS_MAX)
                && reasons.add(failure.toString().replaceAll("\\d+", "0"));
    }

    /// Records a round that has gone well.
    public void end() {
        if (!classes.isEmpty()) {
            reasons.clear();
            classes.clear();
        }
    }
}
