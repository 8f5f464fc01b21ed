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
final class CopyDetector {
    static final long SETTLE_MILLIS = 5000;

    /// Ends the wait for two files that keep growing alike.
    private static final long WAIT_MAX_MILLIS = 300_000;

    /// How many files with the same head are compared, the last changed first.
    private static final int COMPARED = 1024;

    /// After so many comparisons in one scan each file gets only one, as thousands may arrive with the same head.
    private static final int COMPARISONS_MAX = 20_000;

    private record Wait(long size, long grownAt, long since) {}

    private final Map<Long, List<Cursor<?>>> originals = new HashMap<>();
    private final Set<Cursor<?>> copied = new HashSet<>();
    private Map<Object, Wait> earlier = Map.of();
    private Map<Object, Wait> waits = new HashMap<>();

    private int comparisons;

    void beginScan() {
        comparisons = 0;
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

    boolean mustWait(FileStat seen, long hash, OpenFile file, long now) throws IOException {
        Wait wait = earlier.getOrDefault(seen.key(), new Wait(seen.size(), now, now));
        long grownAt = wait.size == seen.size() ? wait.grownAt : now;
        if (now - grownAt >= SETTLE_MILLIS || now - wait.since >= WAIT_MAX_MILLIS) {
            return false;
        }
        for (Cursor<?> original : candidates(hash)) {
            if (mayRepeat(file, original)) {
                copied.add(original);
                waits.put(seen.key(), new Wait(seen.size(), grownAt, wait.since));
            }
        }
        return waits.containsKey(seen.key());
    }

    /// Whether a file is the beginning of a known one, or the other way round.
    boolean repeatsAny(long hash, OpenFile file) throws IOException {
        for (Cursor<?> original : candidates(hash)) {
            if (mayRepeat(file, original)) {
                return true;
            }
        }
        return false;
    }

    private List<Cursor<?>> candidates(long hash) {
        List<Cursor<?>> alike = originals.getOrDefault(hash, List.of());
        List<Cursor<?>> some = comparisons < COMPARISONS_MAX || alike.isEmpty() ? alike : alike.subList(0, 1);
        comparisons += some.size();
        return some;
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
