package dev.hypha.processes.internal.node;

import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/// Decides whether the first call of a function in a child gets more than its time limit. A library's first use may
/// take longer than that, and each timeout ends the child that would have been warm for the next call.
///
/// A loop looks the same, so more time is tried ever less often until a call has ended within it. Thread safe.
final class FirstCalls {
    private static final Duration EXTRA_MIN = Duration.ofSeconds(10);
    private static final int EXTRA_LIMITS = 3;

    private final String function;
    private long timeouts;
    private long timeoutsBeforeTry = 1;
    private boolean needsExtra;

    FirstCalls(String function) {
        this.function = function;
    }

    /// What the next first call gets beyond its limit.
    synchronized Duration extra(Duration limit) {
        if (!needsExtra && timeouts < timeoutsBeforeTry) {
            return Duration.ZERO;
        }
        Duration scaled = Duration.ofNanos(TimeLimit.saturatedNanos(limit)).multipliedBy(EXTRA_LIMITS);
        return scaled.compareTo(EXTRA_MIN) > 0 ? scaled : EXTRA_MIN;
    }

    synchronized void timedOut(Duration extra) {
        timeouts++;
        if (extra.isPositive() && timeouts >= timeoutsBeforeTry) {
            if (timeoutsBeforeTry == 1 && !needsExtra) {
                NodeLog.of(FirstCalls.class)
                        .warn(
                                "HYP-PROC-001 the first calls of {} in new processes time out, also with {} more. If a library is slow at its first use, use it once in the constructor",
                                function,
                                Durations.text(extra));
            }
            timeoutsBeforeTry = 2 * timeouts;
        }
    }

    synchronized void ended(Duration took, Duration limit) {
        if (took.compareTo(limit) <= 0) {
            needsExtra = false; // a slow input has earned it, and not a slow library
            timeouts = 0;
            timeoutsBeforeTry = 1;
        } else if (!needsExtra && timeouts > 0) {
            needsExtra = true;
            NodeLog.of(FirstCalls.class)
                    .warn(
                            "HYP-PROC-001 the first call of {} in a new process took {}, beyond its time limit of {}, so first calls now get more time. If a library is slow at its first use, use it once in the constructor",
                            function,
                            Durations.text(took.truncatedTo(ChronoUnit.MILLIS)),
                            Durations.text(limit));
        }
    }
}
