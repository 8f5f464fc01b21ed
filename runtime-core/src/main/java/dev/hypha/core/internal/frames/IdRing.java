package dev.hypha.core.internal.frames;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The unfinished entries of a connection, such as its calls, by sequential id: an array indexed by the low bits of
/// the id. (A hash map is several times slower here, and linear probing degenerates with sequential keys.)
///
/// If an unfinished entry occupies the place of a new one, the array is doubled, if it is small or more than half
/// full. Otherwise the old entry is a long-lived one among many short ones, and moves to a map, so that the array
/// does not grow with the age of entries, but only with their number.
///
/// Only one thread at a time may add entries; any thread may read and remove them. While entries are moved, a removed
/// one may appear again. Therefore each entry knows whether it has ended, and readers check its id.
///
/// @param <T> the type of the entries
public final class IdRing<T extends IdRing.Entry> {
    private static final int INITIAL_SIZE = 1024;
    /// Below this size the array is doubled whenever a place is occupied.
    private static final int ROOMY_SIZE = 32 * 1024;

    private volatile AtomicReferenceArray<@Nullable T> slots = new AtomicReferenceArray<>(INITIAL_SIZE);
    private final Map<Long, T> longLived = new ConcurrentHashMap<>();
    private volatile boolean hasLongLived;
    /// Only a hint, so threads may overwrite each other.
    private int lastFound;

    /// An entry of a ring.
    public interface Entry {
        /// Whether the entry is unfinished and has this id in this ring.
        boolean isUnder(IdRing<?> ring, long id);

        /// The current id of the entry, needed to move it.
        long idIn(IdRing<?> ring);
    }

    /// Adds an entry.
    public void put(long id, T entry) {
        AtomicReferenceArray<@Nullable T> current = slots;
        int index = index(id, current);
        @Nullable T before = current.getAcquire(index);
        while (before != null && isLive(before) && before.idIn(this) != id) {
            if (current.length() < ROOMY_SIZE || live(current) > current.length() / 2) {
                current = doubled(current);
                slots = current;
                index = index(id, current);
                before = current.getAcquire(index);
            } else {
                hasLongLived = true;
                long idBefore = before.idIn(this);
                if (before.isUnder(this, idBefore)) {
                    longLived.put(idBefore, before);
                }
                before = null;
            }
        }
        current.setRelease(index, entry);
    }

    /// Returns the entry with an id, or null.
    @Nullable
    public T get(long id) {
        AtomicReferenceArray<@Nullable T> current = slots;
        @Nullable T found = current.getAcquire(index(id, current));
        if (found != null && found.isUnder(this, id)) {
            return found;
        }
        if (!hasLongLived) {
            return null;
        }
        found = longLived.get(id);
        return found != null && found.isUnder(this, id) ? found : null;
    }

    /// Removes the entry with an id.
    public void remove(long id, T entry) {
        AtomicReferenceArray<@Nullable T> current = slots;
        if (!current.compareAndSet(index(id, current), entry, null) && hasLongLived) {
            longLived.remove(id, entry);
        }
    }

    /// All unfinished entries.
    public List<T> all() {
        AtomicReferenceArray<@Nullable T> current = slots;
        List<T> found = new ArrayList<>();
        for (int i = 0; i < current.length(); i++) {
            @Nullable T entry = current.getAcquire(i);
            if (entry != null && isLive(entry)) {
                found.add(entry);
            }
        }
        for (T entry : longLived.values()) {
            if (isLive(entry)) {
                found.add(entry);
            }
        }
        return found;
    }

    /// Visits the unfinished entries, beginning at a random place.
    ///
    /// @param goesOn returns whether to visit the next entry
    /// @return false if the visit was ended early
    public boolean look(Predicate<T> goesOn) {
        AtomicReferenceArray<@Nullable T> current = slots;
        int start = ThreadLocalRandom.current().nextInt(current.length());
        for (int i = 0; i < current.length(); i++) {
            @Nullable T entry = current.getAcquire((start + i) & (current.length() - 1));
            if (entry != null && isLive(entry) && !goesOn.test(entry)) {
                return false;
            }
        }
        for (T entry : longLived.values()) {
            if (isLive(entry) && !goesOn.test(entry)) {
                return false;
            }
        }
        return true;
    }

    /// Whether all entries have ended. The search goes on from the entry that it found last, so that asking after each
    /// end reads the array once in all.
    public boolean isEmpty() {
        AtomicReferenceArray<@Nullable T> current = slots;
        for (int i = 0, start = lastFound; i < current.length(); i++) {
            int index = index(start + (long) i, current);
            @Nullable T entry = current.getAcquire(index);
            if (entry != null && isLive(entry)) {
                lastFound = index;
                return false;
            }
        }
        return longLived.values().stream().noneMatch(this::isLive);
    }

    /// The number of places that [#all] reads.
    public int capacity() {
        return slots.length();
    }

    private boolean isLive(T entry) {
        return entry.isUnder(this, entry.idIn(this));
    }

    private int live(AtomicReferenceArray<@Nullable T> array) {
        int count = 0;
        for (int i = 0; i < array.length(); i++) {
            @Nullable T entry = array.getAcquire(i);
            if (entry != null && isLive(entry)) {
                count++;
            }
        }
        return count;
    }

    private AtomicReferenceArray<@Nullable T> doubled(AtomicReferenceArray<@Nullable T> old) {
        AtomicReferenceArray<@Nullable T> larger = new AtomicReferenceArray<>(2 * old.length());
        for (int i = 0; i < old.length(); i++) {
            @Nullable T entry = old.getAcquire(i);
            if (entry != null) {
                long id = entry.idIn(this); // once: a call that is retried elsewhere gets an id that another has here
                if (entry.isUnder(this, id)) {
                    larger.setPlain(index(id, larger), entry);
                }
            }
        }
        return larger;
    }

    private static int index(long id, AtomicReferenceArray<?> array) {
        return (int) id & (array.length() - 1);
    }
}
