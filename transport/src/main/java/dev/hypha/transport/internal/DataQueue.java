package dev.hypha.transport.internal;

import dev.hypha.transport.OutgoingFrame;
import hypha.shaded.io.netty.util.internal.PlatformDependent;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The frames of the data lane that are not encoded yet. Any thread may add them; only the owner of the right to write
/// removes them.
///
/// A [ManagedConnection.Movable] stays here until the network has room for it, so that it can still be withdrawn.
final class DataQueue {
    private final Queue<OutgoingFrame> added = PlatformDependent.newMpscQueue();

    /// The frames that a withdrawal has looked at and left. They come before the added ones.
    private final Queue<OutgoingFrame> seen = new ArrayDeque<>();

    /// Large frames that have had their turn while another one was being sent.
    private final Queue<OutgoingFrame> deferred = new ArrayDeque<>();

    /// No deferred frame is smaller.
    private int deferredBytesMin = Integer.MAX_VALUE;
    private volatile int seenOrDeferred;

    void add(OutgoingFrame queued) {
        added.add(queued);
    }

    boolean isEmpty() {
        return added.isEmpty() && seenOrDeferred == 0;
    }

    int size() {
        return added.size() + seenOrDeferred;
    }

    /// Removes the next frame.
    ///
    /// @param movableBytesMax larger movable frames stay, and let others pass
    @Nullable
    OutgoingFrame poll(int movableBytesMax) {
        if (seenOrDeferred == 0 && movableBytesMax == Integer.MAX_VALUE) {
            return added.poll();
        }
        OutgoingFrame next = pollDeferred(movableBytesMax);
        while (next == null) {
            Queue<OutgoingFrame> source = seen.isEmpty() ? added : seen;
            OutgoingFrame first = source.peek();
            if (first == null || (first instanceof Outbox.LastFrame && !deferred.isEmpty())) {
                break;
            }
            if (Backlog.sizeOf(first) > movableBytesMax
                    && Backlog.frameOf(first) instanceof ManagedConnection.Movable) {
                deferred.add(first);
                deferredBytesMin = Math.min(deferredBytesMin, Backlog.sizeOf(first));
            } else {
                next = first;
            }
            source.remove();
        }
        seenOrDeferred = seen.size() + deferred.size();
        return next;
    }

    private @Nullable OutgoingFrame pollDeferred(int bytesMax) {
        if (deferredBytesMin > bytesMax) {
            return null;
        }
        int least = Integer.MAX_VALUE;
        for (Iterator<OutgoingFrame> all = deferred.iterator(); all.hasNext(); ) {
            OutgoingFrame each = all.next();
            if (Backlog.sizeOf(each) <= bytesMax) {
                all.remove();
                return each;
            }
            least = Math.min(least, Backlog.sizeOf(each));
        }
        deferredBytesMin = least;
        return null;
    }

    /// Shows each frame to a taker, in their order, and removes those that it takes.
    void withdraw(Predicate<OutgoingFrame> taker) {
        try {
            for (int left = added.size(); left > 0 && !added.isEmpty(); left--) {
                seen.add(added.element());
                added.remove();
            }
            seenOrDeferred = seen.size() + deferred.size();
            withdraw(deferred, taker);
            withdraw(seen, taker);
        } finally {
            seenOrDeferred = seen.size() + deferred.size();
        }
    }

    /// Not `removeIf`, which would keep the frames that were taken before an error.
    private static void withdraw(Queue<OutgoingFrame> frames, Predicate<OutgoingFrame> taker) {
        int left = frames.size();
        try {
            for (; left > 0; left--) {
                if (taker.test(frames.element())) {
                    frames.remove();
                } else {
                    frames.add(frames.remove());
                }
            }
        } finally {
            for (; left > 0; left--) {
                frames.add(frames.remove());
            }
        }
    }
}
