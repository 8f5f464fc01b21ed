package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Calls that were lost with one node, each not for the first time. One of them may have ended that node, so a node
/// runs only one at a time. That number doubles as time passes, because they may be many, or wait for each other. Not
/// thread-safe.
///
/// @param <N> the type that represents nodes
public final class SuspectGroup<N> {
    private static final long DOUBLING_NANOS = SECONDS.toNanos(30);
    private static final int DOUBLINGS_MAX = 30;

    private final long since;
    private final Map<N, Integer> running = new HashMap<>();

    public SuspectGroup(long now) {
        this.since = now;
    }

    /// The nodes that must not get another of the calls now.
    public Set<N> occupied(long now) {
        int most = 1 << (int) Math.min((now - since) / DOUBLING_NANOS, DOUBLINGS_MAX);
        return running.entrySet().stream()
                .filter(each -> each.getValue() >= most)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    public void placed(N node) {
        running.merge(node, 1, Integer::sum);
    }

    public void ended(N node) {
        running.computeIfPresent(node, (_, count) -> count == 1 ? null : count - 1);
    }

    public boolean isEmpty() {
        return running.isEmpty();
    }
}
