package dev.hypha.transport.internal;

import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Counts how much the peer may still send on the data lane, and how much credit must be returned to it.
///
/// Credit for consumed bytes is returned in steps of a quarter of the window, and immediately if the peer may be
/// waiting for it.
final class ReceiveCredit {
    private static final VarHandle RECEIVED;

    static {
        try {
            RECEIVED = MethodHandles.lookup().findVarHandle(ReceiveCredit.class, "received", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final long window;
    private final AtomicLong consumed = new AtomicLong();
    private final AtomicBoolean announced = new AtomicBoolean();
    private volatile long granted;
    private long received;

    ReceiveCredit(long window) {
        this.window = window;
    }

    /// Notes that a message begins to arrive. Called on the event loop.
    ///
    /// @return whether credit should be sent now
    boolean received(long bytes) {
        long total = received + bytes;
        if (granted + window - received <= 0) {
            throw new ProtocolException("a message without credit");
        }
        RECEIVED.setRelease(this, total);
        if (granted + window - total > 0) {
            return false;
        }
        VarHandle.fullFence();
        return consumed.get() > 0 && announced.compareAndSet(false, true);
    }

    /// Notes that a message was consumed. Called from any thread.
    ///
    /// @return whether credit should be sent now
    boolean consumed(long bytes) {
        long back = consumed.addAndGet(bytes);
        if (back < window / 4 && granted + window - (long) RECEIVED.getAcquire(this) > 0) {
            return false;
        }
        return back > 0 && announced.compareAndSet(false, true);
    }

    /// The bytes that have arrived and are not consumed. It may be too high while credit is sent.
    long unconsumed() {
        return (long) RECEIVED.getAcquire(this) - granted - consumed.get();
    }

    /// Returns the credit to send, and resets it. Called while the frame with the credit is written.
    ///
    /// @return the number of bytes, which may be 0
    @SuppressWarnings("NonAtomicVolatileUpdate") // changed by the owner of the right to write
    long take() {
        announced.set(false);
        long bytes = consumed.getAndSet(0);
        granted += bytes;
        return bytes;
    }

    /// Returns the consumed bytes to the peer.
    void writeFrame(FrameWriter out) {
        long bytes = take();
        if (bytes > 0) { // otherwise the previous frame has already included the credit
            out.begin(FrameType.CREDIT, 0, 0);
            out.writeLong(bytes);
        }
    }
}
