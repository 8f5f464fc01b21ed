package dev.hypha.core;

import dev.hypha.NodeId;
import java.time.Duration;

/// Selects the calls of a [NodeTimeline].
///
/// @param function a part of the names of their functions; empty for all
/// @param caller a part of the name of the node that spawned them; empty for all
/// @param period how long ago they may have ended, at most 30 days
/// @param limit the maximum number of runs; those that go on are preferred, and then the longest
public record TimelineQuery(String function, String caller, Duration period, int limit) {
    /// Less than what [CoarseClock] can measure.
    private static final Duration PERIOD_MAX = Duration.ofDays(30);

    /// Checks the period and the limit.
    public TimelineQuery {
        if (period.isNegative() || period.compareTo(PERIOD_MAX) > 0) {
            throw new IllegalArgumentException("period must be from 0 to 30 days, was " + period);
        }
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
    }

    boolean matches(String called, NodeId spawner) {
        return called.contains(function) && spawner.name().contains(caller);
    }
}
