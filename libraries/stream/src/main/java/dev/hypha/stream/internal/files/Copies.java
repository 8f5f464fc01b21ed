package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Holds back a new file that repeats a known one. A rotation may be copying that one, and truncate it next: the copy
/// then claims its mark. If nothing like that happens for a while, the new file has events of its own.
final class Copies {
    static final long SETTLE_MILLIS = 5000;

    /// Ends the wait for two files that keep growing alike.
    private static final long WAIT_MAX_MILLIS = 300_000;

    /// How many files with the same head are compared, the last changed first.
    private static final int COMPARED = 8;

    private record Wait(long size, long grownAt, long since) {}

    private final Map<Long, List<Cursor<?>>> originals = new HashMap<>();
    private final Set<Cursor<?>> copied = new HashSet<>();
    private Map<Object, Wait> earlier = Map.of();
    private Map<Object, Wait> waits = new HashMap<>();

    void beginScan() {
        earlier = waits;
        waits = new HashMap<>();
        copied.clear();
    }

    /// Notes a file that is new or has changed.
    void touch(Cursor<?> cursor) {
        List<Cursor<?>> alike = originals.computeIfAbsent(cursor.head.hash(), _ -> new ArrayList<>(1));
        alike.remove(cursor);
        alike.addFirst(cursor);
        if (alike.size() > COMPARED) {
            alike.removeLast();
        }
    }

    void forget(Cursor<?> cursor) {
        originals.computeIfPresent(
                cursor.head.hash(), (_, alike) -> alike.remove(cursor) && alike.isEmpty() ? null : alike);
    }

    /// Whether a file has a waiting copy. It must not be read further then, or its mark might not fit the copy.
    boolean isCopied(Cursor<?> cursor) {
        return copied.contains(cursor);
    }

    boolean mustWait(Sighting seen, long hash, OpenFile file, long now) throws IOException {
        Wait wait = earlier.getOrDefault(seen.key(), new Wait(seen.size(), now, now));
        long grownAt = wait.size == seen.size() ? wait.grownAt : now;
        if (now - grownAt >= SETTLE_MILLIS || now - wait.since >= WAIT_MAX_MILLIS) {
            return false;
        }
        for (Cursor<?> original : originals.getOrDefault(hash, List.of())) {
            if (mayRepeat(file, original)) {
                copied.add(original);
                waits.put(seen.key(), new Wait(seen.size(), grownAt, wait.since));
            }
        }
        return waits.containsKey(seen.key());
    }

    /// Also true if the original has been truncated or moved since the listing; the next scan decides then.
    private static boolean mayRepeat(OpenFile file, Cursor<?> cursor) throws IOException {
        try (OpenFile original = cursor.seen().open()) {
            long common = Math.min(file.size(), original.size());
            return Arrays.equals(file.before(common), original.before(common)) || !cursor.continuesIn(original);
        } catch (NoSuchFileException e) {
            return true;
        }
    }
}
