package dev.hypha.core;

import dev.hypha.spi.WireException;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.IncomingFrame;
import dev.hypha.transport.OutgoingFrame;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Cuts the messages of services into MESSAGE frames for one connection, and joins the incoming frames.
///
/// Messages use the control lane, so that a lock's renewal does not wait behind calls. Only one piece is queued at a
/// time, so that pings and gossip do not wait behind a long message.
final class MessagePipe implements OutgoingFrame {
    /// The limit for one message, and for all that wait to be sent.
    static final int BYTES_MAX = 64 << 20;

    /// The smallest limit that a transport can set for frames of the control lane.
    private static final int PIECE_BYTES = 1024;

    private static final int FLAG_CONTINUED = 1;

    private final Connection connection;
    private final Queue<Outgoing> queue = new ArrayDeque<>();
    private long queuedBytes;

    /// Only used by the connection's event loop.
    private @Nullable ByteArrayOutputStream incomplete;

    private record Outgoing(long service, ByteBuffer rest) {}

    MessagePipe(Connection connection) {
        this.connection = connection;
    }

    /// Queues a message, and returns false if there is no room for it.
    boolean send(long service, byte[] message) {
        synchronized (this) {
            if (queuedBytes + message.length > BYTES_MAX) {
                return false;
            }
            queuedBytes += message.length;
            queue.add(new Outgoing(service, ByteBuffer.wrap(message)));
            if (queue.size() > 1) {
                return true;
            }
        }
        connection.send(this);
        return true;
    }

    @Override
    public void writeTo(FrameWriter out) {
        synchronized (this) {
            Outgoing first = queue.element();
            ByteBuffer rest = first.rest();
            int length = Math.min(PIECE_BYTES, rest.remaining());
            out.begin(FrameType.MESSAGE, length < rest.remaining() ? FLAG_CONTINUED : 0, first.service());
            out.ensure(length);
            out.buffer().put(rest.slice(rest.position(), length));
            rest.position(rest.position() + length);
            queuedBytes -= length;
            if (!rest.hasRemaining()) {
                queue.remove();
            }
            if (queue.isEmpty()) {
                return;
            }
        }
        connection.send(this);
    }

    /// Takes an incoming piece, and returns the message if it is complete.
    byte @Nullable [] assemble(IncomingFrame frame) {
        byte[] piece = new byte[frame.body().remaining()];
        frame.body().buffer().get(piece);
        boolean last = (frame.flags() & FLAG_CONTINUED) == 0;
        if (last && incomplete == null) {
            return piece;
        }
        ByteArrayOutputStream pieces = incomplete == null ? new ByteArrayOutputStream() : incomplete;
        if (pieces.size() + piece.length > BYTES_MAX) {
            throw new WireException("HYP-WIRE-003 a message between services is longer than " + BYTES_MAX + " bytes");
        }
        pieces.writeBytes(piece);
        incomplete = last ? null : pieces;
        return last ? pieces.toByteArray() : null;
    }

    @Override
    public void dropped(CloseReason reason) {
        // services learn of the closed connection, and repeat what they need
    }

    @Override
    public boolean control() {
        return true;
    }
}
