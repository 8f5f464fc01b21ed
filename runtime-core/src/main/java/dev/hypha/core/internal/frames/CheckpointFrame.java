package dev.hypha.core.internal.frames;

import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.internal.ManagedConnection;
import org.jspecify.annotations.Nullable;

/// The CHECKPOINT frame of `docs/protocol.md`, which is sent repeatedly: it contains the checkpoints of one running
/// call. The object also holds the checkpoint from which the call started.
///
/// At most one frame of a call waits to be written, and it contains the latest checkpoint at that time. Checkpoints
/// of the first 20 ms after a written frame are held back until [#flush] is called. The node does this every 20 ms,
/// and before the call ends without a result. So a loop of checkpoints neither fills the connection nor delays other
/// frames on it.
public final class CheckpointFrame implements OutgoingFrame {
    private static final long PERIOD_NANOS = 20_000_000;

    private final ManagedConnection connection;
    private final long callId;
    private final @Nullable Checkpoint restored;

    private @Nullable Checkpoint unsent;
    private boolean queued;
    private boolean made;
    private long writtenNanos;

    public CheckpointFrame(Connection connection, long callId, @Nullable Checkpoint restored) {
        this.connection = ManagedConnection.of(connection);
        this.callId = callId;
        this.restored = restored;
        this.writtenNanos = System.nanoTime() - PERIOD_NANOS;
    }

    /// The checkpoint of an earlier attempt, or null.
    @Nullable
    public Checkpoint restored() {
        return restored;
    }

    /// Whether this attempt has made a checkpoint.
    public synchronized boolean isMade() {
        return made;
    }

    /// Sends a checkpoint, now or with the next [#flush].
    public void offer(Checkpoint checkpoint) {
        synchronized (this) {
            made = true;
            unsent = checkpoint;
            if (queued || System.nanoTime() - writtenNanos < PERIOD_NANOS) {
                return;
            }
            queued = true;
        }
        connection.sendWithoutWaiting(this);
    }

    /// Sends the checkpoint that is held back, if any.
    public void flush() {
        synchronized (this) {
            if (unsent == null || queued) {
                return;
            }
            queued = true;
        }
        connection.sendWithoutWaiting(this);
    }

    @Override
    public void writeTo(FrameWriter out) {
        @Nullable Checkpoint latest;
        synchronized (this) {
            latest = unsent;
            unsent = null;
            queued = false;
            writtenNanos = System.nanoTime();
        }
        if (latest != null) {
            out.begin(FrameType.CHECKPOINT, 0, callId);
            latest.write(out);
        }
    }

    @Override
    public void dropped(CloseReason reason) {
        // an unsent checkpoint is lost with the connection, and the call is cancelled with it
    }
}
