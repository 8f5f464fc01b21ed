package dev.hypha.stream.internal.data;

import java.util.BitSet;

/// Remembers which times of early 1970 were read from a number for which no unit was set, and so may be seconds.
///
/// A parser cannot refuse them, as only the first time of a job's events is in doubt. That time no longer shows how it
/// was written. Jobs share their parsers, which run on any thread, so there is one such set in a JVM. Thread safe.
public final class UnitlessTimes {
    /// The years 2001 to 2100 in seconds.
    private static final long FROM = 1_000_000_000;

    private static final long TO = 4_102_444_800L;

    /// Neighbours share a bit, which keeps the set below 100 KB.
    private static final int SHIFT = 12;

    private static final BitSet SEEN = new BitSet();

    private UnitlessTimes() {}

    /// Whether a number of seconds since 1970 is a time of this century.
    public static boolean isPresent(long seconds) {
        return seconds >= FROM && seconds < TO;
    }

    /// Notes a number that was read as milliseconds. With a unit it is forgotten, so that a job can be resumed with
    /// one.
    public static void read(long number, boolean hasUnit) {
        if (isPresent(number)) {
            synchronized (SEEN) {
                SEEN.set(bit(number), !hasUnit);
            }
        }
    }

    public static boolean has(long millis) {
        synchronized (SEEN) {
            return isPresent(millis) && SEEN.get(bit(millis));
        }
    }

    private static int bit(long number) {
        return (int) ((number - FROM) >> SHIFT);
    }
}
