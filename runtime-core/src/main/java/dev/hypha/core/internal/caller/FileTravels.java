package dev.hypha.core.internal.caller;

/// Decides whether the files of a waiting call keep it on its node. Thread safe.
///
/// A call stays while its files travel, or two idle nodes would take it from each other. Then it stays for as long
/// again, because a move would cost that time, and most calls start sooner. The times of all its nodes add up, so
/// it moves ever more seldom.
public final class FileTravels {
    private int travelling;
    private long begunNanos;
    private long endedNanos;
    private long spentNanos;

    /// Records that a file begins to travel.
    public synchronized void begin(long now) {
        if (travelling++ == 0) {
            begunNanos = now;
        }
    }

    /// Records that a file has arrived, or was given up.
    ///
    /// @return the nanoseconds after which the call may be free to move
    public synchronized long end(long now) {
        if (--travelling == 0) {
            spentNanos += now - begunNanos;
            endedNanos = now;
        }
        return spentNanos;
    }

    public synchronized boolean keepCallInPlace(long now) {
        return travelling > 0 || (spentNanos > 0 && now - endedNanos < spentNanos);
    }
}
