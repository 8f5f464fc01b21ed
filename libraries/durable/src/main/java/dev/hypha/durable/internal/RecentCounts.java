package dev.hypha.durable.internal;

import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.store.Queries;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;

/// Keeps the counts of a large store for a while, so that screens that ask every second do not occupy the database.
final class RecentCounts {
    private static final long CHEAP_NANOS = Duration.ofMillis(100).toNanos();
    private static final long KEPT_NANOS_MAX = Duration.ofMinutes(1).toNanos();
    private static final int KEPT_TIMES_COST = 20;

    private Map<CallState, Long> counts = Map.of();
    private long keptUntil = System.nanoTime();

    synchronized Map<CallState, Long> get(Queries queries) {
        long began = System.nanoTime();
        if (began - keptUntil >= 0) {
            counts = Collections.unmodifiableMap(queries.counts());
            long cost = System.nanoTime() - began;
            boolean large = counts.values().stream().mapToLong(Long::longValue).sum() > 100_000;
            keptUntil = began + (large && cost > CHEAP_NANOS ? Math.min(cost * KEPT_TIMES_COST, KEPT_NANOS_MAX) : 0);
        }
        return counts;
    }
}
