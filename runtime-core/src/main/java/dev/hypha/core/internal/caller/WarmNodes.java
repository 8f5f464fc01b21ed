package dev.hypha.core.internal.caller;

import dev.hypha.NodeId;
import dev.hypha.spi.ProcessFunction;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Where a caller expects a ready child process of a class: on nodes that have lately ended such a call, and have
/// queued none since. It has no clock. Thread-safe.
///
/// A call that waits for a starting child looks like any queued call. If it moved to each node with an idle processor,
/// it would start a child on all of them and wait for none.
public final class WarmNodes {
    private static final long WARM_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int PATIENCE_STEPS_MAX = 3;

    /// By name, because the class itself would keep its unit in memory.
    private record Key(String className, NodeId node) {}

    private final Map<Key, Long> endedNanos = new ConcurrentHashMap<>();

    public void succeeded(ProcessFunction<?, ?> function, NodeId node, long now) {
        if (endedNanos.put(new Key(function.owner().name(), node), now) == null) {
            endedNanos.values().removeIf(each -> now - each > WARM_NANOS);
        }
    }

    public void queued(ProcessFunction<?, ?> function, NodeId node) {
        endedNanos.remove(new Key(function.owner().name(), node));
    }

    public boolean isWarm(ProcessFunction<?, ?> function, NodeId node, long now) {
        return now - endedNanos.getOrDefault(new Key(function.owner().name(), node), now - WARM_NANOS) < WARM_NANOS;
    }

    /// How long such a call stays before it tries a node that is not warm, since it may wait for other callers too.
    ///
    /// @param moves how often it has moved already
    static long patienceNanos(int moves) {
        return PATIENCE_NANOS << (3 * Math.min(moves, PATIENCE_STEPS_MAX));
    }
}
