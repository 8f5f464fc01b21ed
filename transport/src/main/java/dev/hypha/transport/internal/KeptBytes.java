package dev.hypha.transport.internal;

import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufUtil;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The bytes that a connection has written and its peer has not acknowledged. Not thread safe.
final class KeptBytes {
    /// Smaller pieces are copied. Otherwise each ping of a quiet connection would keep a whole buffer of the writer.
    private static final int REFERENCE_MIN = 256;

    private static final int REPLAYED_PIECE_BYTES = 32 << 10;

    private record Piece(ByteBuf bytes, long end, long writtenNanos) {}

    private final ArrayDeque<Piece> pieces = new ArrayDeque<>();
    private long acknowledged;
    private long written;

    /// @param written the bytes of the handshake, which the peer has
    KeptBytes(long written) {
        this.acknowledged = written;
        this.written = written;
    }

    /// Keeps bytes, and leaves the caller its own reference to them.
    void add(ByteBuf bytes, long now) {
        int size = bytes.readableBytes();
        ByteBuf kept =
                size < REFERENCE_MIN ? Unpooled.wrappedBuffer(ByteBufUtil.getBytes(bytes)) : bytes.retainedSlice();
        written += size;
        pieces.add(new Piece(kept, written, now));
    }

    /// Keeps bytes of a buffer that its writer uses again.
    void addCopy(ByteBuffer bytes, int from, int size, long now) {
        byte[] copy = new byte[size];
        bytes.get(from, copy);
        written += size;
        pieces.add(new Piece(Unpooled.wrappedBuffer(copy), written, now));
    }

    /// Frees what the peer has. An older count changes nothing: a repeated ACK follows the count of a resumption.
    void acknowledge(long count) {
        if (count > written) {
            throw new ProtocolException("the peer claims " + count + " bytes, but only " + written + " were sent");
        }
        while (!pieces.isEmpty() && pieces.getFirst().end <= count) {
            pieces.removeFirst().bytes.release();
        }
        acknowledged = Math.max(acknowledged, count);
    }

    /// Gives all that follows the peer's count to a consumer, which takes over the references.
    void replay(long count, Consumer<ByteBuf> consumer) {
        if (count < acknowledged) {
            throw new ProtocolException("the peer resumes at byte " + count + ", but has had " + acknowledged);
        }
        acknowledge(count);
        for (Piece each : pieces) {
            int size = each.bytes.readableBytes();
            for (int at = (int) Math.max(0, size - (each.end - count)); at < size; at += REPLAYED_PIECE_BYTES) {
                consumer.accept(each.bytes.retainedSlice(at, Math.min(REPLAYED_PIECE_BYTES, size - at)));
            }
        }
    }

    /// For how long the bytes have waited at least, the oldest first.
    List<ResumePoint.Age> ages(long now) {
        List<ResumePoint.Age> ages = new ArrayList<>();
        for (Piece each : pieces.reversed()) {
            long nanos = now - each.writtenNanos;
            if (ages.size() < ResumePoint.AGES_MAX
                    && (ages.isEmpty() || nanos - ages.getLast().nanos() >= ResumePoint.AGE_STEP_NANOS)) {
                ages.add(new ResumePoint.Age(each.end, nanos));
            }
        }
        return ages.reversed();
    }

    long size() {
        return written - acknowledged;
    }

    void release() {
        acknowledge(written);
    }
}
