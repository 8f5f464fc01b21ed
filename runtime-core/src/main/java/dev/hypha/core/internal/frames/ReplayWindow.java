package dev.hypha.core.internal.frames;

import java.util.HashSet;
import java.util.Set;

/// Remembers which tasks of one origin this node has accepted, so that it accepts none twice. It is a sliding window
/// over their numbers with one bit for each, as IPsec uses it against replayed packets (RFC 6479).
///
/// A caller never sends one attempt twice; this is an additional check by the callee. Numbers older than the window
/// are accepted as new, because a call may legitimately arrive late, after another node has refused it.
public final class ReplayWindow {
    private static final int BITS = 1 << 16;
    private static final int WORDS = BITS / Long.SIZE;

    private final long[] seen = new long[WORDS];
    /// Tasks that are remembered beyond the window.
    private final Set<Long> kept = new HashSet<>();

    private long highest = -1;

    /// Records a task.
    ///
    /// @return false if it was already recorded
    public synchronized boolean firstTime(long sequence) {
        if (sequence > highest) {
            advance(sequence);
        } else if (highest - sequence >= BITS - Long.SIZE) {
            return !kept.contains(sequence);
        }
        int word = word(sequence);
        long bit = 1L << sequence;
        if ((seen[word] & bit) != 0) {
            return false;
        }
        seen[word] |= bit;
        return true;
    }

    /// Remembers a task for good, because its caller may send it again much later.
    public synchronized void keep(long sequence) {
        kept.add(sequence);
    }

    /// Removes a task that was not started.
    public synchronized void forget(long sequence) {
        kept.remove(sequence);
        if (sequence <= highest && highest - sequence < BITS - Long.SIZE) {
            seen[word(sequence)] &= ~(1L << sequence);
        }
    }

    private void advance(long sequence) {
        long firstNew = (highest >> 6) + 1;
        long last = sequence >> 6;
        if (last - firstNew >= WORDS) {
            firstNew = last - WORDS + 1;
        }
        for (long word = firstNew; word <= last; word++) {
            seen[(int) (word & (WORDS - 1))] = 0;
        }
        highest = sequence;
    }

    private static int word(long sequence) {
        return (int) ((sequence >> 6) & (WORDS - 1));
    }
}
