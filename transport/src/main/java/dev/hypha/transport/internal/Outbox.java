package dev.hypha.transport.internal;

import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.OutgoingFrame;
import hypha.shaded.io.netty.util.internal.PlatformDependent;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Queues the frames that wait to be written, and determines the order in which they are encoded: control frames first,
/// then data frames while there is credit, with the chunks of large messages in between.
///
/// Any thread may add frames; only the owner of the right to write removes them.
final class Outbox {
    private static final Logger LOG = NodeLog.of(Outbox.class);

    /// How many bytes of small frames may be sent before the next chunk of a large message.
    private static final long CHUNK_EVERY_BYTES = 64 * 1024;

    private final BatchWriter writer;
    private final SendCredit credit;
    private final Backlog backlog;
    private final Queue<OutgoingFrame> control = PlatformDependent.newMpscQueue();
    private final DataQueue data = new DataQueue();

    private @Nullable LastFrame last;
    private boolean lastWritten;
    private long smallBytes;
    /// Stands for the frames whose size is not known yet.
    private long lastDataBytes;
    /// What the large messages had left after the last batch.
    private volatile long largeBytes;
    private int framesWritten;
    private final Traffic traffic;
    /// Whether data waits for credit, and has been counted.
    private boolean stalled;

    Outbox(BatchWriter writer, SendCredit credit, long queuedBytesMax, Traffic traffic) {
        this.traffic = traffic;
        this.writer = writer;
        this.credit = credit;
        this.backlog = new Backlog(queuedBytesMax);
    }

    void add(OutgoingFrame frame) {
        if (frame.control()) {
            control.add(frame);
        } else {
            data.add(backlog.added(frame));
        }
    }

    boolean isEmpty() {
        return control.isEmpty() && data.isEmpty();
    }

    /// Whether a frame can be written now.
    boolean isReady(boolean onlyControl) {
        return !control.isEmpty()
                || (!onlyControl
                        && (largeBytes > 0 || (last == null ? !data.isEmpty() && credit.isLeft() : !lastWritten)));
    }

    boolean lacksCredit() {
        return !credit.isLeft();
    }

    long queuedBytes() {
        return backlog.bytes(data.size());
    }

    /// The queued bytes, and the rest of the messages that have begun.
    long unsentBytes() {
        return Math.max(queuedBytes(), data.size() * lastDataBytes) + largeBytes;
    }

    /// Offers the movable frames that end after the next `keptBytes` to a taker.
    void withdraw(long keptBytes, Predicate<ManagedConnection.Movable> taker) {
        AtomicLong ahead = new AtomicLong(largeBytes);
        data.withdraw(queued -> {
            boolean isTaken = ahead.addAndGet(Backlog.sizeOf(queued)) > keptBytes
                    && Backlog.frameOf(queued) instanceof ManagedConnection.Movable movable
                    && taker.test(movable);
            if (isTaken) {
                backlog.removed(queued);
            }
            return isTaken;
        });
        announceRoom();
    }

    /// Waits while too much is queued.
    void awaitRoom(BooleanSupplier ended) {
        if (backlog.isTooMuch(data.size())) {
            backlog.await(() -> ended.getAsBoolean() || !backlog.isTooMuch(data.size()));
        }
    }

    /// Wakes the threads that wait for room, if there is room.
    void announceRoom() {
        if (backlog.hasWaiting()) {
            backlog.look(data.size());
        }
    }

    /// Encodes frames that may be sent now, until there are enough bytes.
    void fill(long enough, boolean onlyControl) {
        while (writer.pending() < enough) {
            OutgoingFrame urgent = control.poll();
            if (urgent != null) {
                encode(urgent, FrameLayout.LANE_CONTROL);
            } else if (onlyControl) {
                break;
            } else if (writer.hasLarge() && (smallBytes >= CHUNK_EVERY_BYTES || !encodeData())) {
                smallBytes = 0;
                writer.writeChunk();
            } else if (!writer.hasLarge() && !encodeData()) {
                break;
            }
        }
        if (largeBytes > 0 || writer.hasLarge()) {
            largeBytes = writer.largeBytes();
        }
        // A control frame may have come just before the last one, and the peer reads nothing after that.
        if (last != null && !lastWritten && !writer.hasLarge() && control.isEmpty()) {
            lastWritten = true;
            encode(last, FrameLayout.LANE_DATA);
        }
    }

    private boolean encodeData() {
        if (last != null) {
            return false;
        }
        if (!credit.isLeft()) {
            if (!stalled && !data.isEmpty()) {
                stalled = true;
                traffic.stalled();
            }
            return false;
        }
        stalled = false;
        OutgoingFrame frame = data.poll(writer.hasLarge() ? writer.overtakingBytes() : Integer.MAX_VALUE);
        if (frame == null) {
            return false;
        }
        for (OutgoingFrame urgent = control.poll(); urgent != null; urgent = control.poll()) {
            encode(
                    urgent,
                    FrameLayout.LANE_CONTROL); // it may have been added before this frame, which must not pass it
        }
        backlog.removed(frame);
        if (frame instanceof LastFrame closing) {
            last = closing;
            return false;
        }
        encode(frame, FrameLayout.LANE_DATA);
        return true;
    }

    private void encode(OutgoingFrame frame, byte lane) {
        try {
            long size = writer.encode(frame, lane);
            framesWritten++;
            if (lane == FrameLayout.LANE_DATA) {
                credit.use(size);
                smallBytes += size;
                lastDataBytes = size;
            }
        } catch (RuntimeException | Error e) {
            drop(frame, new CloseReason(CloseReason.Kind.UNENCODABLE, e.toString()));
        }
    }

    /// Returns the number of frames that were encoded since the last call.
    int takeFramesWritten() {
        int frames = framesWritten;
        framesWritten = 0;
        return frames;
    }

    boolean isLastWritten() {
        return lastWritten;
    }

    /// Notes that all encoded frames have been sent.
    void sent() {
        if (lastWritten && last != null) {
            last.written();
        }
    }

    /// Drops the remaining frames, and wakes the threads that wait for room.
    void close(CloseReason reason) {
        writer.close();
        for (OutgoingFrame frame = control.poll(); frame != null; frame = control.poll()) {
            drop(frame, reason);
        }
        for (OutgoingFrame frame = data.poll(Integer.MAX_VALUE); frame != null; frame = data.poll(Integer.MAX_VALUE)) {
            drop(frame, reason);
        }
        backlog.release();
    }

    static void drop(OutgoingFrame frame, CloseReason reason) {
        try {
            frame.dropped(reason);
        } catch (RuntimeException e) {
            LOG.error("a frame failed to handle that it was dropped", e);
        }
    }

    /// The frame after which nothing is written on the data lane.
    interface LastFrame extends OutgoingFrame {
        /// Called when this frame and all before it have been sent. Called on the event loop, possibly more
        /// than once.
        void written();
    }
}
