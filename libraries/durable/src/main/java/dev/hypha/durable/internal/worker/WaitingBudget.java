package dev.hypha.durable.internal.worker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/// Limits the heap that waiting parents take. Those that have waited longest leave it first, so a parent that goes
/// from step to step does not run again for each. Thread safe.
final class WaitingBudget {
    private final long bytesMax;
    private final LinkedHashMap<Parent, Long> waiting = new LinkedHashMap<>();
    private long bytes;

    WaitingBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Returns the parents that must leave.
    synchronized List<Parent> add(Parent parent, long size) {
        remove(parent);
        waiting.put(parent, size);
        bytes += size;
        List<Parent> leaving = new ArrayList<>();
        while (bytes > bytesMax) {
            Parent oldest = waiting.sequencedKeySet().getFirst();
            remove(oldest);
            leaving.add(oldest);
        }
        return leaving;
    }

    synchronized void remove(Parent parent) {
        bytes -= Objects.requireNonNullElse(waiting.remove(parent), 0L);
    }
}
