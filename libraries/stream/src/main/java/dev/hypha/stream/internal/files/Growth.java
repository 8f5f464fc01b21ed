package dev.hypha.stream.internal.files;

import java.util.HashMap;
import java.util.Map;

/// Follows the size of the files about which no decision has been made yet.
final class Growth {
    /// A file that has not grown for this long is taken as complete.
    static final long SETTLE_MILLIS = 5000;

    /// Ends the wait for a file that keeps growing.
    private static final long WAIT_MAX_MILLIS = 300_000;

    private record Seen(long size, long grownAt, long since) {}

    private Map<Object, Seen> earlier = Map.of();
    private Map<Object, Seen> current = new HashMap<>();
    private long now;

    /// Forgets the files that the last scan has not asked about.
    void beginScan(long time) {
        earlier = current;
        current = new HashMap<>();
        now = time;
    }

    private Seen seen(FileStat file) {
        Seen before = earlier.getOrDefault(file.key(), new Seen(file.size(), now, now));
        Seen seen = before.size == file.size() ? before : new Seen(file.size(), now, before.since);
        current.put(file.key(), seen);
        return seen;
    }

    /// Whether the last scan has asked about the file with this key.
    boolean isFollowing(Object key) {
        return earlier.containsKey(key);
    }

    /// Whether nobody has asked about a file in this scan or the last.
    boolean isFirstSight(FileStat file) {
        boolean isFirst = !earlier.containsKey(file.key()) && !current.containsKey(file.key());
        var _ = seen(file);
        return isFirst;
    }

    /// Whether a file has not grown for a time.
    boolean isSilent(FileStat file, long millis) {
        return now - seen(file).grownAt >= millis;
    }

    /// Whether a file has stopped growing, or has been waited for long enough.
    boolean hasSettled(FileStat file) {
        return isSilent(file, SETTLE_MILLIS) || now - seen(file).since >= WAIT_MAX_MILLIS;
    }
}
