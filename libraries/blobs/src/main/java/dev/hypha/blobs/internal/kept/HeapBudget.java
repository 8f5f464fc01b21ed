package dev.hypha.blobs.internal.kept;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Decides which values stay in the heap. Thread safe.
///
/// A new value pushes out those that were not used for the longest time. One that was read from its file pushes out
/// only those that were not used since its own last use. Otherwise a loop over more values than fit would never find
/// one in the heap.
///
/// @param <V> the type that represents values
final class HeapBudget<V> {
    private record Use(long bytes, long at) {}

    private final long limit;

    /// In the order of their use.
    private final SequencedMap<V, Use> inHeap = new LinkedHashMap<>();

    private final Map<V, Long> lastUseOfOthers = new HashMap<>();
    private long used;
    private long clock;

    HeapBudget(long limit) {
        this.limit = limit;
    }

    synchronized long usedBytes() {
        return used;
    }

    /// Records the use of a value whose object is in the heap now.
    ///
    /// @return the values that must leave the heap, which may be this one
    synchronized List<V> use(V value, long bytes) {
        Use now = new Use(bytes, ++clock);
        if (inHeap.containsKey(value)) {
            inHeap.putLast(value, new Use(inHeap.get(value).bytes, now.at));
            return List.of();
        }
        long lastUse = lastUseOfOthers.getOrDefault(value, Long.MAX_VALUE);
        List<V> leaving = new ArrayList<>();
        long excess = used + bytes - limit;
        for (Map.Entry<V, Use> each : inHeap.entrySet()) {
            if (excess <= 0 || each.getValue().at > lastUse) {
                break;
            }
            leaving.add(each.getKey());
            excess -= each.getValue().bytes;
        }
        if (excess > 0) {
            lastUseOfOthers.put(value, now.at);
            return List.of(value);
        }
        for (V each : leaving) {
            Use last = Objects.requireNonNull(inHeap.remove(each));
            used -= last.bytes;
            lastUseOfOthers.put(each, last.at);
        }
        lastUseOfOthers.remove(value);
        inHeap.put(value, now);
        used += bytes;
        return List.copyOf(leaving);
    }

    synchronized void remove(V value) {
        lastUseOfOthers.remove(value);
        @Nullable Use last = inHeap.remove(value);
        used -= last == null ? 0 : last.bytes;
    }
}
