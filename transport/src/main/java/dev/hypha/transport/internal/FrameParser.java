package dev.hypha.transport.internal;

import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.TransportException.Code;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// Parses frames directly in the receive buffer.
///
/// The link reads into [#room] and calls [#parse], which delivers every complete frame and keeps the rest for the next
/// call. Small frames need no allocation, because they are read through one view of the receive buffer. If a receiver
/// keeps a part of that buffer, the buffer is not changed any more, and a new one is used.
///
/// Once the header of a chunk is known, the rest of the chunk is read directly into its message. The same read takes
/// the next header, which at first lies behind the chunk in the message, where the next chunk will overwrite it. So a
/// large message needs one read for each chunk, and its bytes are not copied here.
final class FrameParser {
    /// Receives the frames.
    interface Sink {
        void onFrame(ArrivedFrame frame);

        /// Called when a message on the data lane begins to arrive.
        void onDataStarted(long size);

        /// Whether to keep the chunks of a message that begins to arrive.
        default boolean acceptsLarge(byte type, long id, long size) {
            return true;
        }

        /// Called instead of [#onFrame] for a message that was not accepted.
        default void onSkipped(long id, long size) {}
    }

    static final int BUFFER_BYTES = 256 * 1024;
    private static final int ROOM_MIN = 64 * 1024;
    /// If less than this is missing of a chunk, the parser waits for it in the receive buffer and copies it.
    private static final int IN_PLACE_MIN = 8 * 1024;
    /// The size of the space for the rest of a header: few bytes that would have to be copied.
    private static final int HEAD_ROOM = 512;

    private final ByteBufAllocator memory;
    private final Traffic traffic;
    private final Sink sink;
    private final ArrivedFrame frame;
    private final Reassembly reassembly;
    private int lengthMax = FrameLayout.HANDSHAKE_LENGTH_MAX;
    private boolean authenticated;
    private @Nullable ByteBuf buffer;
    private ByteBuffer view = ByteBuffer.allocate(0);
    private ByteBuffer body = view;
    private boolean stopped;

    /// The chunk whose rest is read directly into its message, if any.
    private Reassembly.@Nullable Message filling;
    private int fillingMissing;
    private boolean fillingLast;
    /// Whether the next bytes are probably the header of a chunk, or the rest of one.
    private boolean headNext;
    /// The part of a buffer that [#room] returned, if it was not the whole buffer.
    private @Nullable ByteBuf lent;

    FrameParser(ByteBufAllocator memory, ValueCodec values, int messageBytesMax, Traffic traffic, Sink sink) {
        this.traffic = traffic;
        this.memory = memory;
        this.sink = sink;
        this.frame = new ArrivedFrame(values);
        this.reassembly = new Reassembly(memory, messageBytesMax, sink);
    }

    /// Allows frames of full size, after the handshake.
    void authenticated() {
        lengthMax = FrameLayout.LENGTH_MAX;
        authenticated = true;
    }

    /// Returns the buffer to read into, from its writer index on. It belongs to this parser.
    ByteBuf room() {
        Reassembly.Message message = filling;
        if (message != null) {
            return lend(message.bytes, fillingMissing + Reassembly.HEAD_BYTES);
        }
        ByteBuf current = wideRoom();
        return headNext ? lend(current, HEAD_ROOM) : current;
    }

    private ByteBuf lend(ByteBuf bytes, int length) {
        ByteBuf part = bytes.slice(bytes.writerIndex(), length).writerIndex(0);
        lent = part;
        return part;
    }

    private ByteBuf wideRoom() {
        ByteBuf current = buffer;
        if (current == null) {
            return replace(null);
        }
        if (!current.isReadable() && current.refCnt() == 1) {
            current.clear();
        } else if (current.writableBytes() < ROOM_MIN) {
            if (current.refCnt() > 1) {
                return replace(current);
            }
            current.discardReadBytes();
        }
        return current;
    }

    private ByteBuf replace(@Nullable ByteBuf old) {
        ByteBuf fresh = memory.directBuffer(BUFFER_BYTES, BUFFER_BYTES);
        if (old != null) {
            fresh.writeBytes(old);
            old.release();
        }
        buffer = fresh;
        view = fresh.nioBuffer(0, BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        body = view.duplicate();
        return fresh;
    }

    /// Copies bytes in and parses them, for links that cannot read into [#room].
    void receive(ByteBuf bytes) {
        while (bytes.isReadable() && !stopped) {
            ByteBuf room = room();
            room.writeBytes(bytes, Math.min(bytes.readableBytes(), room.writableBytes()));
            parse();
        }
    }

    /// Delivers all complete frames.
    ///
    /// @throws ProtocolException if the peer violated the protocol; nothing may be parsed afterwards
    void parse() {
        takeLent();
        Reassembly.Message message = filling;
        if (message != null) {
            if (fillingMissing > 0) {
                return;
            }
            filling = null;
            headNext = !fillingLast;
            if (fillingLast && !stopped) {
                handWhole(message);
            }
        }
        ByteBuf current = buffer;
        if (current != null && current.isReadable()) {
            parse(current);
        }
    }

    /// Notes the bytes that were read into a part of a buffer.
    private void takeLent() {
        ByteBuf part = lent;
        if (part == null) {
            return;
        }
        lent = null;
        int length = part.writerIndex();
        Reassembly.Message message = filling;
        if (message != null) {
            int ofChunk = Math.min(length, fillingMissing);
            fillingMissing -= ofChunk;
            message.bytes.writerIndex(message.bytes.writerIndex() + ofChunk);
            if (length > ofChunk) {
                wideRoom().writeBytes(part, ofChunk, length - ofChunk);
            }
        } else if (buffer != null) {
            buffer.writerIndex(buffer.writerIndex() + length);
        }
    }

    private void parse(ByteBuf current) {
        int at = current.readerIndex();
        int end = current.writerIndex();
        while (!stopped && end - at >= FrameLayout.LENGTH_BYTES) {
            headNext = false;
            int length = view.getInt(at);
            if (length < FrameLayout.LENGTH_MIN || length > lengthMax) {
                throw malformed(
                        "a frame of " + Integer.toUnsignedString(length) + " bytes, allowed are "
                                + FrameLayout.LENGTH_MIN + " to " + lengthMax,
                        at,
                        end);
            }
            int next = at + FrameLayout.LENGTH_BYTES + length;
            if (next > end) {
                fillInPlace(current, at, end, next);
                break;
            }
            current.readerIndex(next);
            onFrame(current, at, next);
            at = next;
        }
    }

    /// Creates the exception for bytes that are not a frame. From a known peer this is a fault; from an unknown one
    /// it is a sign that it is another program.
    private ProtocolException malformed(String what, int at, int end) {
        return authenticated
                ? new ProtocolException(what)
                : new ProtocolException(
                        Code.NOT_HYPHA,
                        Stranger.describe(view.duplicate().position(at).limit(end)));
    }

    /// Prepares to read the rest of an unfinished chunk directly into its message, if much of it is missing.
    private void fillInPlace(ByteBuf current, int at, int end, int next) {
        int start = at + FrameLayout.HEADER_BYTES;
        if (next - end < IN_PLACE_MIN || !authenticated) {
            return;
        }
        if (end - at < Reassembly.HEAD_BYTES) {
            headNext = true;
            return;
        }
        int flags = view.get(at + FrameLayout.FLAGS_AT);
        boolean more = (flags & FrameLayout.FLAG_MORE) != 0;
        Reassembly.Message known = reassembly.find(view.getLong(at + FrameLayout.ID_AT));
        if (view.get(at + FrameLayout.LANE_AT) != FrameLayout.LANE_DATA
                || view.get(at + FrameLayout.RESERVED_AT) != 0
                || (known == null && !more)) {
            return;
        }
        Reassembly.Message message = begin(known, at, next);
        message.bytes.writeBytes(body.clear()
                .position(known == null ? start + Integer.BYTES : start)
                .limit(end));
        current.readerIndex(end);
        filling = message;
        fillingMissing = next - end;
        fillingLast = !more;
    }

    private void onFrame(ByteBuf current, int at, int end) {
        byte type = view.get(at + FrameLayout.TYPE_AT);
        int flags = view.get(at + FrameLayout.FLAGS_AT);
        byte lane = view.get(at + FrameLayout.LANE_AT);
        byte reserved = view.get(at + FrameLayout.RESERVED_AT);
        long id = view.getLong(at + FrameLayout.ID_AT);
        if (reserved != 0 || (lane & ~1) != 0) {
            throw malformed("a frame on lane " + lane + " with reserved byte " + reserved, at, end);
        }
        int start = at + FrameLayout.HEADER_BYTES;
        boolean more = (flags & FrameLayout.FLAG_MORE) != 0;
        if (lane == FrameLayout.LANE_CONTROL) {
            if (more) {
                throw new ProtocolException("a chunk on the control lane");
            }
            traffic.received(sizeOf(end - start));
            hand(type, flags, lane, id, 0, current, body.clear().position(start).limit(end));
            return;
        }
        if (more && !authenticated) { // peers that are not authenticated must not cause large allocations
            throw new ProtocolException("a chunk before the handshake is over");
        }
        Reassembly.Message known = reassembly.find(id);
        if (known == null && !more) {
            long size = sizeOf(end - start);
            sink.onDataStarted(size);
            traffic.received(size);
            hand(
                    type,
                    flags,
                    lane,
                    id,
                    size,
                    current,
                    body.clear().position(start).limit(end));
            return;
        }
        Reassembly.Message message = begin(known, at, end);
        message.bytes.writeBytes(body.clear()
                .position(known == null ? start + Integer.BYTES : start)
                .limit(end));
        headNext = more;
        if (!more) {
            handWhole(message);
        }
    }

    /// Checks the chunk that starts at `at` and ends before `end`, and allocates its message if it is the first.
    private Reassembly.Message begin(Reassembly.@Nullable Message known, int at, int end) {
        byte type = view.get(at + FrameLayout.TYPE_AT);
        int flags = view.get(at + FrameLayout.FLAGS_AT);
        int length = end - at - FrameLayout.HEADER_BYTES;
        Reassembly.Message message = known;
        if (message == null) {
            if (length < Integer.BYTES) {
                throw new ProtocolException("a first chunk without the length of its message");
            }
            int total = view.getInt(at + FrameLayout.HEADER_BYTES);
            length -= Integer.BYTES;
            message =
                    reassembly.start(type, flags & FrameLayout.FLAGS_MASK, view.getLong(at + FrameLayout.ID_AT), total);
            sink.onDataStarted(sizeOf(total));
        }
        message.check(type, flags & FrameLayout.FLAGS_MASK, (flags & FrameLayout.FLAG_MORE) != 0, length);
        message.makeRoom();
        traffic.receivedChunk(length);
        return message;
    }

    private void handWhole(Reassembly.Message message) {
        reassembly.finish(message);
        int total = message.total;
        traffic.received(FrameLayout.HEADER_BYTES);
        try {
            if (!message.kept) {
                sink.onSkipped(message.id, sizeOf(total));
                return;
            }
            hand(
                    message.type,
                    message.flags,
                    FrameLayout.LANE_DATA,
                    message.id,
                    sizeOf(total),
                    message.bytes,
                    message.bytes.nioBuffer(0, total));
        } finally {
            message.bytes.release();
        }
    }

    /// The credit that a message uses, independent of the number of its chunks.
    static long sizeOf(long bodyBytes) {
        return FrameLayout.HEADER_BYTES + bodyBytes;
    }

    private void hand(byte type, int flags, byte lane, long id, long size, ByteBuf bytes, ByteBuffer content) {
        frame.set(type, flags, lane, id, size, bytes, content);
        sink.onFrame(frame);
    }

    /// Releases the receive buffer if nothing in it is needed. Must not be called from within [#parse].
    void releaseIfEmpty() {
        ByteBuf current = buffer;
        if (current != null && lent == null && !current.isReadable() && current.refCnt() == 1) {
            buffer = null;
            current.release();
        }
    }

    /// Stops delivering frames. May be called from within [Sink#onFrame].
    void stop() {
        stopped = true;
    }

    /// Releases all memory. Must not be called from within [#parse].
    void close() {
        stopped = true;
        filling = null;
        lent = null;
        reassembly.clear();
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }
}
