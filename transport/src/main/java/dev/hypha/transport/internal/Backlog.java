package dev.hypha.transport.internal;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Counts how much waits to be written on one connection, and blocks senders while it is too much.
///
/// Senders first queue their frame and then wait, so the order of frames is that of the calls, and an interrupted wait
/// loses nothing. Only large frames are counted by their size; for small ones the length of the queue is precise
/// enough.
final class Backlog {
    private static final int COUNTED_MIN = 512;
    private static final int FRAME_BYTES = 256;

    private final long bytesMax;
    private final AtomicLong counted = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition less = lock.newCondition();
    private volatile int waiting;

    Backlog(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Keeps the size of a frame, which changes if its call ends while it waits.
    private record Counted(OutgoingFrame frame, int bytes) implements OutgoingFrame {
        @Override
        public void writeTo(FrameWriter out) {
            frame.writeTo(out);
        }

        @Override
        public void dropped(CloseReason reason) {
            frame.dropped(reason);
        }
    }

    /// Counts a frame, and returns what stands for it in the queue.
    OutgoingFrame added(OutgoingFrame frame) {
        int bytes = frame.queuedBytes();
        if (bytes < COUNTED_MIN) {
            return frame;
        }
        Counted queued = new Counted(frame, bytes);
        counted.addAndGet(bytes);
        return queued;
    }

    /// Notes that a result of [#added] has left the queue. Called by the owner of the right to write.
    void removed(OutgoingFrame queued) {
        if (queued instanceof Counted large) {
            counted.addAndGet(-large.bytes);
        }
    }

    /// The frame for which a result of [#added] stands.
    static OutgoingFrame frameOf(OutgoingFrame queued) {
        return queued instanceof Counted large ? large.frame : queued;
    }

    /// The likely size of a result of [#added].
    static int sizeOf(OutgoingFrame queued) {
        return switch (queued) {
            case Counted large -> large.bytes;
            case ManagedConnection.Movable movable -> Math.max(FRAME_BYTES, movable.expectedBytes());
            default -> FRAME_BYTES;
        };
    }

    boolean hasWaiting() {
        return waiting > 0;
    }

    /// Wakes the waiting senders if at least half of the limit is free.
    void look(int frames) {
        if (bytes(frames) <= bytesMax / 2) {
            release();
        }
    }

    boolean isTooMuch(int frames) {
        return bytes(frames) > bytesMax;
    }

    long bytes(int frames) {
        return counted.get() + (long) frames * FRAME_BYTES;
    }

    /// Wakes all waiting senders.
    void release() {
        lock.lock();
        try {
            less.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until half of the limit is free, or the thread is interrupted. The thread then stays interrupted.
    ///
    /// @param goOn ends the wait when it returns true; checked again after every [#release]
    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock only
    void await(BooleanSupplier goOn) {
        lock.lock();
        try {
            waiting++;
            while (!goOn.getAsBoolean()) {
                less.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            waiting--;
            lock.unlock();
        }
    }
}
