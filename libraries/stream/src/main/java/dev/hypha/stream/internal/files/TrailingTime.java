package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.Thresholds;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Keeps event time some events behind a backlog. An object waits by the time of its first rows, and the next ones may
/// be
/// much earlier, as in an export with the newest row first. Not thread safe.
final class TrailingTime {
    private static final long DISTANCE_EVENTS = Thresholds.of(100_000, 50);

    /// The times that the backlog had, by the number of events that were read until then.
    private final NavigableMap<Long, Long> earlier = new TreeMap<>();

    private long time = Long.MIN_VALUE;

    /// Takes the state of a round.
    ///
    /// @param front the earliest time of the objects that are open or wait
    void update(long events, long front) {
        // A new object may be earlier than those that were read.
        while (!earlier.isEmpty() && earlier.lastEntry().getValue() > front && front != Long.MIN_VALUE) {
            earlier.pollLastEntry();
        }
        earlier.put(events, front);
        // A front that has not moved may be an object that has not begun, because its download is slow.
        while (earlier.firstKey() <= events - DISTANCE_EVENTS
                && earlier.firstEntry().getValue() < front) {
            time = earlier.pollFirstEntry().getValue();
        }
        time = Math.min(time, front);
    }

    void reset() {
        earlier.clear();
        time = Long.MIN_VALUE;
    }

    long time() {
        return time;
    }
}
