package dev.hypha.stream.internal.files;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/// The arrays of chunks that a worker has finished, for its next ones. New memory must be cleared, and pushes keys and
/// state out of the processor's cache. Not thread safe.
final class ChunkBuffers {
    private static final int KEPT_MAX = 8;

    /// The latest is first.
    private final Deque<byte[]> kept = new ArrayDeque<>();

    /// Returns an array of exactly this length, with any content.
    byte[] take(int length) {
        for (Iterator<byte[]> all = kept.iterator(); all.hasNext(); ) {
            byte[] each = all.next();
            if (each.length == length) {
                all.remove();
                return each;
            }
        }
        return new byte[length];
    }

    void giveBack(byte[] unused) {
        kept.addFirst(unused);
        if (kept.size() > KEPT_MAX) {
            kept.removeLast();
        }
    }

    void clear() {
        kept.clear();
    }
}
