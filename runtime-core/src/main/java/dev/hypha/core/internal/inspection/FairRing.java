package dev.hypha.core.internal.inspection;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A bounded memory that its functions share. When it is full, a function that has more than its share loses its
/// oldest entry, so a frequent function cannot displace a rare one. Not thread-safe.
///
/// @param <E> an entry
public final class FairRing<E> {
    private final int capacity;
    private final Map<String, Deque<E>> byFunction = new HashMap<>();
    private int size;

    public FairRing(int capacity) {
        this.capacity = capacity;
    }

    /// Returns the entry that was dropped for this one, if any.
    @Nullable
    public E add(String function, E entry) {
        Deque<E> own = byFunction.computeIfAbsent(function, _ -> new ArrayDeque<>());
        own.add(entry);
        if (size < capacity) {
            size++;
            return null;
        } else if (own.size() > Math.max(1, capacity / byFunction.size())) {
            return own.remove();
        } else {
            return Collections.max(byFunction.values(), Comparator.comparingInt(Deque::size))
                    .remove();
        }
    }

    /// Adds all entries to a list; those of each function oldest first.
    public void copyTo(List<E> list) {
        byFunction.values().forEach(list::addAll);
    }
}
