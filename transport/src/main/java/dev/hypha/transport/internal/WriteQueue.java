package dev.hypha.transport.internal;

import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.NodeThread;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.TransportOptions;
import hypha.shaded.io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Decides which thread writes the frames in the [Outbox].
///
/// Any thread may add frames, but only one thread at a time owns the right to encode and write. It obtains this right
/// by one compare-and-set. A thread that has added a frame tries to become the owner. If another thread is the owner,
/// nothing more needs to be done: an owner checks the queues again after it has given up the right, so that no frame is
/// forgotten. A new owner does one of the following:
///
/// - On the event loop, it writes, or, while frames are being read, leaves this to the end of the read.
/// - On another thread, if the connection is quiet ([DirectWritePolicy]), it writes to the socket itself.
/// - Otherwise it passes the ownership to the event loop, which costs one wake-up for any number of following frames.
///
/// The event loop keeps the ownership while the socket accepts no more bytes.
final class WriteQueue {
    private static final Logger LOG = NodeLog.of(WriteQueue.class);
    private static final VarHandle OWNED;

    private static final int DIRECT_ROUNDS = 2;
    /// The maximum number of frames that are held back until the end of a read. More of them are sent earlier, so
    /// that the peer can already work on them.
    private static final int HELD_FRAMES_MAX = 128;

    static {
        try {
            OWNED = MethodHandles.lookup().findVarHandle(WriteQueue.class, "owned", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Link link;
    private final BatchWriter writer;
    private final Outbox outbox;
    private final Traffic traffic;
    private final Runnable whenFinished;
    private final boolean directWrites;
    private final DirectWritePolicy directWritePolicy = new DirectWritePolicy();
    private final Runnable loopTurn = this::writeOnLoop;

    private final Runnable whenDrained = this::drained;
    private final SendRate rate = new SendRate();
    private final Runnable handOver;

    private boolean owned;
    private volatile @Nullable CloseReason closed;
    private volatile boolean finished;

    /// Set while a break may have left the rest of a direct write in the writer.
    private volatile boolean wasCutOff;

    // Used only by the event loop.
    private boolean reading;
    private boolean heldForRead;
    private int held;
    private boolean isFlushing;

    WriteQueue(
            Link link,
            BatchWriter writer,
            SendCredit credit,
            TransportOptions options,
            Traffic traffic,
            Runnable whenFinished) {
        this.link = link;
        this.handOver = () -> link.execute(loopTurn);
        this.writer = writer;
        this.outbox = new Outbox(writer, credit, options.queuedBytesMax(), traffic);
        this.traffic = traffic;
        this.directWrites = options.directWrites();
        this.whenFinished = whenFinished;
    }

    /// Adds a frame. Called from any thread.
    void add(OutgoingFrame frame) {
        CloseReason gone = closed;
        if (gone != null) { // not added to the queue, so that the thread that empties it finally can finish
            Outbox.drop(frame, gone);
            return;
        }
        boolean mayWait = frame.mayWait(); // first, as another thread may write the frame at once
        outbox.add(frame);
        if (mayWait && closed == null) {
            return;
        }
        turn();
        if (link.inEventLoop()) {
            writeEarlyIfMuch();
        }
    }

    /// Waits while too much is queued, unless all calls of the node depend on this thread.
    void awaitRoom() {
        if ((owned || outbox.lacksCredit() || link.isFull() || !link.isOpen()) && !NodeThread.isCurrent()) {
            outbox.awaitRoom(() -> closed != null);
        }
    }

    long queuedBytes() {
        return outbox.queuedBytes();
    }

    /// As [ManagedConnection#spareBytes].
    long spareBytes(Duration time) {
        double nanosPerByte = rate.nanosPerByte(System.nanoTime());
        return nanosPerByte == 0 || (!rate.waits() && outbox.lacksCredit())
                ? Long.MAX_VALUE
                : (long) (time.toNanos() / nanosPerByte) - outbox.unsentBytes();
    }

    /// As [ManagedConnection#withdraw]. Called on the event loop, which is the owner while it waits for the socket.
    void withdraw(Duration kept, Predicate<ManagedConnection.Movable> taker) {
        if (rate.waits()) {
            double nanosPerByte = rate.nanosPerByte(System.nanoTime());
            outbox.withdraw(nanosPerByte == 0 ? Long.MAX_VALUE : (long) (kept.toNanos() / nanosPerByte), taker);
        } else if (kept.isZero() && OWNED.compareAndSet(this, false, true)) {
            try {
                outbox.withdraw(0, taker);
            } finally {
                letGo();
                turn();
            }
        }
    }

    private void writeEarlyIfMuch() {
        if (heldForRead && ++held >= HELD_FRAMES_MAX) {
            held = 0;
            heldForRead = false; // a frame may add another one while it is written
            heldForRead = drain(); // otherwise the pending flush keeps the ownership
        }
    }

    /// Writes if there may be something to write now.
    void turn() {
        // On a busy connection this reading spares most senders the queues and a failing compare-and-set.
        while (!(boolean) OWNED.getVolatile(this) && hasWork() && OWNED.compareAndSet(this, false, true)) {
            if (!write()) {
                return;
            }
            letGo();
        }
    }

    /// Gives up the ownership. A thread that waits for room has either registered before it checked the queue, or
    /// sees the queue's current state.
    private void letGo() {
        OWNED.setVolatile(this, false);
        outbox.announceRoom();
    }

    private boolean hasWork() {
        if (closed != null) {
            return !finished || !outbox.isEmpty();
        }
        if (!link.isOpen()) {
            return false; // it is closed or resumed later
        }
        return wasCutOff || outbox.isReady(link.isFull());
    }

    /// Writes as the owner.
    ///
    /// @return whether this call still has the ownership
    private boolean write() {
        if (link.inEventLoop()) {
            if (reading) {
                heldForRead = true;
                return false;
            }
            return drain();
        }
        if (finished) {
            finish();
            return true;
        }
        if (directWrites && closed == null && link.canWriteNow() && directWritePolicy.isQuiet() && writeDirectly()) {
            return true;
        }
        handToLoop();
        return false;
    }

    private void handToLoop() {
        try {
            ErrorGuard.untilMemory(handOver);
        } catch (RejectedExecutionException e) {
            if (closed == null) {
                closed = new CloseReason(CloseReason.Kind.LOCAL, "the transport is closed");
            }
            finish();
            letGo();
            turn();
        }
    }

    /// Called on the event loop after it has received the ownership, or when the link has sent all bytes.
    private void writeOnLoop() {
        if (reading) {
            heldForRead = true;
        } else if (drain()) {
            letGo();
            turn();
        }
    }

    void readStarted() {
        reading = true;
    }

    void readComplete(int frames) {
        reading = false;
        directWritePolicy.read(frames);
        if (heldForRead) {
            heldForRead = false;
            held = 0;
            writeOnLoop();
        } else {
            turn();
        }
    }

    /// Called on the event loop when the link is closed. Drops the remaining frames, then runs `whenFinished`.
    void closed(CloseReason reason) {
        closed = reason;
        reading = false;
        if (heldForRead) {
            heldForRead = false;
            writeOnLoop();
        } else {
            turn();
        }
    }

    /// Writes as much as possible, on the event loop.
    ///
    /// @return whether this call still has the ownership
    private boolean drain() {
        try {
            return drainUnguarded();
        } catch (Error e) {
            // A part of a frame may be missing. Without the ownership given back, not even the end would be reported.
            link.close();
            return true;
        }
    }

    private boolean drainUnguarded() {
        while (true) {
            if (closed != null) {
                finish();
                return true;
            }
            if (!link.isOpen()) {
                wasCutOff = true;
                if (link.keepsForNextSocket()) { // only there does the break count towards an encoded deadline
                    writer.seal();
                    passSealed();
                }
                return true;
            } else if (wasCutOff) {
                wasCutOff = false;
            }
            writer.gather(false);
            outbox.fill(rate.batchBytes(), link.isFull());
            outbox.announceRoom();
            writer.seal();
            if (!writer.hasSealed()) {
                outbox.sent();
                return true;
            }
            rate.wrote(writer.pending());
            passSealed();
            encoded(outbox.takeFramesWritten());
            isFlushing = true;
            if (!link.flush(whenDrained)) {
                if (isFlushing && !rate.waits()) { // else the link has called back already
                    rate.beginsToWait(System.nanoTime());
                }
                return false;
            }
            isFlushing = false;
            writer.reuse();
        }
    }

    private void passSealed() {
        traffic.sent(writer.pending());
        for (ByteBuf next = writer.pollSealed(); next != null; next = writer.pollSealed()) {
            link.write(next);
        }
    }

    private void drained() {
        isFlushing = false;
        if (rate.waits()) {
            rate.endsToWait(System.nanoTime());
        }
        writeOnLoop();
    }

    /// Writes the queued frames from this thread, if they are few.
    ///
    /// @return false if the event loop must continue
    private boolean writeDirectly() {
        writer.gather(true);
        try {
            for (int round = 0; round < DIRECT_ROUNDS; round++) {
                outbox.fill(BatchWriter.BATCH_BYTES / 2, false);
                encoded(outbox.takeFramesWritten());
                if (writer.hasSealed() || writer.hasLarge() || outbox.isLastWritten()) {
                    return false;
                }
                int from = writer.mark();
                int to = writer.buffer().position();
                if (to > from) {
                    int taken = link.writeNow(writer.buffer(), from, to);
                    traffic.sent(taken);
                    writer.sent(taken);
                    if (writer.pending() > 0) {
                        return false;
                    }
                    writer.reuse();
                }
                if (!hasWork()) {
                    return true;
                }
            }
        } catch (IOException | OutOfMemoryError e) {
            link.close();
            LOG.debug("direct write failed", e);
        }
        return false;
    }

    private void encoded(int frames) {
        directWritePolicy.wrote(frames);
        traffic.batch(frames);
    }

    private void finish() {
        CloseReason reason = closed;
        if (reason == null) {
            return;
        }
        outbox.close(reason);
        if (!finished) {
            finished = true;
            whenFinished.run();
        }
    }
}
