package dev.hypha.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;

/// The running calls that this node has spawned itself. An array holds them, indexed by the low bits of their
/// numbers, and a set holds the few whose place is taken. Adding and removing a call costs one compare-and-set each.
/// The [NodeQueue] holds those that wait.
final class LocalExecutions {
    private static final int SIZE_MAX = 64 * 1024;

    private final AtomicReferenceArray<Execution> places;
    private final Set<Execution> others = ConcurrentHashMap.newKeySet();

    /// False on a worker that only runs the calls of others, whose samples then need not read the array.
    private volatile boolean used;

    /// Creates a table.
    ///
    /// @param concurrency the approximate number of calls that run at the same time
    LocalExecutions(int concurrency) {
        int size = Math.min(SIZE_MAX, Integer.highestOneBit(Math.max(64, 2 * Math.min(concurrency, SIZE_MAX))));
        places = new AtomicReferenceArray<>(size);
    }

    private int place(Execution execution) {
        return (int) execution.sequence() & (places.length() - 1);
    }

    void add(Execution execution) {
        if (!used) {
            used = true;
        }
        if (!places.compareAndSet(place(execution), null, execution)) {
            others.add(execution);
        }
    }

    void remove(Execution execution) {
        if (!places.compareAndSet(place(execution), execution, null)) {
            others.remove(execution);
        }
    }

    List<Execution> all() {
        List<Execution> found = new ArrayList<>();
        forEach(found::add);
        return found;
    }

    void forEach(Consumer<? super Execution> visitor) {
        if (!used) {
            return;
        }
        others.forEach(visitor);
        for (int i = 0; i < places.length(); i++) {
            Execution execution = places.getAcquire(i);
            if (execution != null) {
                visitor.accept(execution);
            }
        }
    }
}
