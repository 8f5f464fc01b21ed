package dev.hypha.core.internal.caller;

/// What a caller knows about the free slots of a node, and the number of its waiting calls that may move there.
///
/// A node counts as having room until it queues a call, and again after it has reported room. The caller does not
/// know how much room there is, because other callers may use it too. Therefore only one call moves there at first,
/// and twice as many in each further turn, as long as none of them has to wait. If no node has room, no call moves.
public final class Room {
    /// A full node that does not report its room is tried again after a pause. The pause doubles as long as the
    /// node is full.
    private static final long PAUSE_FIRST_MILLIS = 1_000;

    private static final long PAUSE_MAX_MILLIS = 32_000;
    private static final int STEP_MAX = 1 << 16;

    private final boolean reported;
    private volatile boolean full;
    private int step = 1;
    private int left = 1;
    private long pauseMillis = PAUSE_FIRST_MILLIS;
    private long againAtMillis;

    /// @param reported whether the node reports when it has room again
    Room(boolean reported) {
        this.reported = reported;
    }

    /// Whether calls would have to wait at the node, according to the last reports.
    public boolean isFull() {
        return full;
    }

    /// Records that a call has to wait at the node.
    public synchronized void filled(long nowMillis) {
        if (!full) {
            againAtMillis = nowMillis + pauseMillis;
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MAX_MILLIS);
        }
        full = true;
    }

    /// Records that the node has a free slot again.
    public synchronized void freed() {
        full = false;
        step = 1;
        left = 1;
    }

    /// Allows one more waiting call to move to the node.
    ///
    /// @return false if enough calls have moved there in this turn, or the node is full
    public synchronized boolean take() {
        if (full || left == 0) {
            return false;
        }
        left--;
        return true;
    }

    /// Begins another turn.
    synchronized void turn(long nowMillis) {
        if (full) {
            if (!reported && nowMillis - againAtMillis >= 0) {
                freed();
            }
            return;
        }
        if (left == 0) {
            step = Math.min(2 * step, STEP_MAX);
            pauseMillis = PAUSE_FIRST_MILLIS; // a node that accepted all calls is not full for long
        }
        left = step;
    }
}
