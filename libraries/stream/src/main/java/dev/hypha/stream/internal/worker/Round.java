package dev.hypha.stream.internal.worker;

/// The driver's order for one round. Times are milliseconds since 1970.
///
/// @param now the driver's clock
/// @param eventTime windows that end at this time or before it close
/// @param latestEvent the latest time of any event so far
/// @param pace what the workers may do
/// @param checkpoint the number of the checkpoint that the round ends with, or 0
/// @param committed the newest committed checkpoint, whose results may be published
public record Round(
        long number, long now, long eventTime, long latestEvent, Pace pace, long checkpoint, long committed) {
    /// What a worker has before its first round.
    static final Round NONE = idle(0, 0, Long.MIN_VALUE, Long.MIN_VALUE);

    /// What the workers may do.
    ///
    /// @param readMillis how long they read; 0 for not at all
    /// @param fires whether they fire windows and timers
    /// @param aligns whether partitions that are far ahead wait for the others
    public record Pace(int readMillis, boolean fires, boolean aligns) {
        private static final Pace IDLE = new Pace(0, false, false);
    }

    /// Stands in for the previous round until the first one is ordered. It allows no work, and has no checkpoint.
    public static Round idle(long number, long now, long eventTime, long latestEvent) {
        return new Round(number, now, eventTime, latestEvent, Pace.IDLE, 0, 0);
    }
}
