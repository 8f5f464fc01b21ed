package dev.hypha.transport.internal;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingBody;
import dev.hypha.transport.OutgoingFrame;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Encodes frames one after the other directly into the outgoing buffer. Used by the owner of the right to write.
///
/// Encoded bytes are `sealed` and then sent by reference. When all of them are sent, the same buffer is reused from its
/// start. Large bodies are not copied into it, and messages that are too large for one frame wait separately for
/// [#writeChunk].
final class BatchWriter extends FrameWriter {
    static final int BATCH_BYTES = 64 * 1024;
    /// Smaller bodies are copied into the buffer, because this costs less than sending another part.
    private static final int REFERENCE_MIN = 4 * 1024;
    /// The same for a frame that the calling thread writes itself: it can write only one buffer.
    private static final int DIRECT_REFERENCE_MIN = 16 * 1024;
    private static final int ROOM_MIN = 512;
    private static final int OLDEST_EVERY_CHUNKS = 4;

    private final ByteBufAllocator memory;
    private final int chunkBytes;
    private int messageBytesMax;
    private int referenceMin = REFERENCE_MIN;
    private volatile boolean keepsBuffer = true;

    private ByteBuf batch = Unpooled.EMPTY_BUFFER;
    /// The position before which all bytes are sealed.
    private int mark;
    private final ArrayDeque<ByteBuf> sealed = new ArrayDeque<>();
    private long sealedBytes;
    private final ArrayDeque<LargeMessage> large = new ArrayDeque<>();
    private int chunks;

    // The frame that is being encoded.
    private int start = -1;
    private byte lane;
    private byte type;
    private int flags;
    private long id;
    private @Nullable ByteBuf tail;
    private @Nullable Runnable whenSent;

    BatchWriter(ByteBufAllocator memory, ValueCodec values, int chunkBytes) {
        super(values, ByteBuffer.allocate(0));
        this.memory = memory;
        this.chunkBytes = chunkBytes;
        this.messageBytesMax = chunkBytes;
    }

    /// The largest message that the peer accepts, from the handshake.
    void messageBytesMax(int bytes) {
        messageBytesMax = bytes;
    }

    /// Sets whether the next frames should, if possible, all lie in [#buffer], for a thread that writes directly.
    void gather(boolean together) {
        referenceMin = together ? DIRECT_REFERENCE_MIN : REFERENCE_MIN;
    }

    /// Sets whether [#reuse] keeps the buffer or releases it. Called from any thread.
    void keepBuffer(boolean keep) {
        if (keepsBuffer != keep) {
            keepsBuffer = keep;
        }
    }

    /// Encodes a frame.
    ///
    /// @return the credit that it uses
    /// @throws RuntimeException if it could not be encoded; then no part of it remains in the buffer
    long encode(OutgoingFrame frame, byte toLane) {
        lane = toLane;
        try {
            frame.writeTo(this);
            return end();
        } catch (RuntimeException | Error e) {
            rollBack();
            throw e;
        } finally {
            start = -1;
            tail = null;
            if (whenSent != null) {
                whenSent.run();
                whenSent = null;
            }
        }
    }

    @Override
    public void whenSent(Runnable action) {
        whenSent = action;
    }

    @Override
    public void begin(byte frameType, int frameFlags, long frameId) {
        if (start >= 0) {
            throw new IllegalStateException("a frame begins once");
        }
        if (buffer().remaining() < ROOM_MIN) {
            replace(BATCH_BYTES);
        }
        type = frameType;
        flags = frameFlags & FrameLayout.FLAGS_MASK;
        id = frameId;
        start = buffer().position();
        putHeader(0, type, flags, lane, id);
    }

    private void putHeader(int length, byte frameType, int frameFlags, byte frameLane, long frameId) {
        buffer().putInt(length)
                .put(frameType)
                .put((byte) frameFlags)
                .put(frameLane)
                .put((byte) 0)
                .putLong(frameId);
    }

    @Override
    public void append(OutgoingBody body) {
        if (start < 0 || tail != null || !(body instanceof PooledBody pooled)) {
            throw new IllegalStateException("one body of this connection can be appended, after begin");
        }
        ByteBuf reference = pooled.size() >= referenceMin ? pooled.reference() : null;
        if (reference == null) {
            ensure(pooled.size());
            pooled.copyTo(buffer());
        } else {
            tail = reference;
        }
    }

    @Override
    protected void grow(int needed) {
        if (start < 0) {
            throw new IllegalStateException("a frame starts with begin");
        }
        if (tail != null) {
            throw new IllegalStateException("nothing can follow an appended body");
        }
        long least = (long) buffer().position() - start + needed;
        if (least > (long) messageBytesMax + FrameLayout.HEADER_BYTES) {
            throw tooLarge(least);
        }
        replace((int) Math.max(BATCH_BYTES, Math.min(2 * least, messageBytesMax + (long) FrameLayout.HEADER_BYTES)));
    }

    private WireException tooLarge(long bytes) {
        return new WireException("HYP-NET-011 a message of " + bytes + " bytes cannot be sent, the peer accepts "
                + messageBytesMax + "; use a channel");
    }

    /// Continues in a new buffer, and moves the unfinished frame into it.
    private void replace(int size) {
        ByteBuffer old = buffer();
        int from = start < 0 ? old.position() : start;
        int moved = old.position() - from;
        seal(from);
        ByteBuf fresh = memory.directBuffer(size, size);
        ByteBuffer target = fresh.nioBuffer(0, size);
        if (moved > 0) {
            target.put(old.flip().position(from));
            start = 0;
        }
        batch.release();
        batch = fresh;
        mark = 0;
        buffer(target);
    }

    private long end() {
        if (start < 0) {
            return 0; // the frame is no longer needed
        }
        int head = buffer().position() - start - FrameLayout.HEADER_BYTES;
        long total = (long) head + (tail == null ? 0 : tail.readableBytes());
        if (lane == FrameLayout.LANE_CONTROL ? total > chunkBytes : total > messageBytesMax) {
            throw tooLarge(total);
        }
        LargeMessage before = lane == FrameLayout.LANE_DATA ? largeOf(id) : null;
        if (total > chunkBytes || before != null) {
            setAside(head, before);
        } else {
            buffer().putInt(start, FrameLayout.LENGTH_MIN + (int) total);
            if (tail != null) {
                seal(buffer().position());
                addSealed(tail);
            }
        }
        return FrameParser.sizeOf(total);
    }

    /// Queues a message that is sent in chunks.
    private void setAside(int head, @Nullable LargeMessage before) {
        seal(start);
        mark = buffer().position();
        ByteBuf body = batch.retainedSlice(start + FrameLayout.HEADER_BYTES, head);
        if (tail != null) {
            body = LargeMessage.join(body, tail);
        }
        LargeMessage message = new LargeMessage(type, flags, id, body);
        message.whenSent = whenSent;
        whenSent = null;
        if (before != null) {
            before.append(message);
        } else {
            large.add(message);
        }
    }

    private @Nullable LargeMessage largeOf(long frameId) {
        if (!large.isEmpty()) {
            for (LargeMessage each : large) {
                if (each.id == frameId) {
                    return each;
                }
            }
        }
        return null;
    }

    private void rollBack() {
        if (start >= 0) {
            buffer().position(start);
        }
        if (tail != null) {
            tail.release();
        }
    }

    boolean hasLarge() {
        return !large.isEmpty();
    }

    /// The bytes that the large messages have left.
    long largeBytes() {
        long bytes = 0;
        for (LargeMessage each : large) {
            bytes += each.body.readableBytes();
        }
        return bytes;
    }

    /// The largest size of a message that would not only wait behind the large ones, if it began now.
    int overtakingBytes() {
        int least = Integer.MAX_VALUE;
        for (LargeMessage each : large) {
            least = Math.min(least, each.body.readableBytes() / 2);
        }
        return Math.max(least, chunkBytes);
    }

    /// Selects the large message of which a chunk is sent next: the one with the fewest bytes left. So the receiver
    /// can start with it early, and has few incomplete messages at a time. Some chunks are for the message that has
    /// waited longest, so that each one makes progress.
    private LargeMessage nextLarge() {
        LargeMessage next = large.getFirst();
        if (++chunks % OLDEST_EVERY_CHUNKS != 0) {
            for (LargeMessage each : large) {
                if (each.body.readableBytes() < next.body.readableBytes()) {
                    next = each;
                }
            }
        }
        return next;
    }

    /// Adds the next chunk of a large message.
    void writeChunk() {
        LargeMessage message = nextLarge();
        boolean first = message.body.readableBytes() == message.total;
        int length = Math.min(chunkBytes, message.body.readableBytes());
        boolean more = length < message.body.readableBytes();
        boolean announce = first && more;
        if (buffer().remaining() < ROOM_MIN) {
            replace(BATCH_BYTES);
        }
        putHeader(
                FrameLayout.LENGTH_MIN + length + (announce ? Integer.BYTES : 0),
                message.type,
                more ? message.flags | FrameLayout.FLAG_MORE : message.flags,
                FrameLayout.LANE_DATA,
                message.id);
        if (announce) {
            buffer().putInt(message.total);
        }
        seal(buffer().position());
        addSealed(message.body.readRetainedSlice(length));
        if (!more) {
            large.remove(message);
            message.end();
            if (message.follower != null) {
                large.add(message.follower);
            }
        }
    }

    /// Seals what was encoded so far.
    void seal() {
        seal(buffer().position());
    }

    private void seal(int end) {
        if (end > mark) {
            addSealed(batch.retainedSlice(mark, end - mark));
            mark = end;
        }
    }

    private void addSealed(ByteBuf bytes) {
        sealed.add(bytes);
        sealedBytes += bytes.readableBytes();
    }

    /// Returns the next sealed buffer to send; the caller takes over the reference.
    @Nullable
    ByteBuf pollSealed() {
        ByteBuf next = sealed.poll();
        if (next != null) {
            sealedBytes -= next.readableBytes();
        }
        return next;
    }

    boolean hasSealed() {
        return !sealed.isEmpty();
    }

    /// The number of encoded bytes that are not sent yet, without the chunks that follow.
    long pending() {
        return sealedBytes + buffer().position() - mark;
    }

    /// The start of the bytes that are not sealed. They end at the position of [#buffer].
    int mark() {
        return mark;
    }

    /// Notes how many of the bytes that are not sealed have been sent.
    void sent(int bytes) {
        mark += bytes;
    }

    /// Reuses the buffer from its start if all of it has been sent.
    void reuse() {
        if (mark == buffer().position() && batch.refCnt() == 1) {
            if (batch.capacity() > BATCH_BYTES || !keepsBuffer) {
                releaseBatch();
            } else {
                mark = 0;
                buffer().position(0);
            }
        }
    }

    /// Releases all memory.
    void close() {
        sealed.forEach(ByteBuf::release);
        sealed.clear();
        sealedBytes = 0;
        large.forEach(LargeMessage::release);
        large.clear();
        releaseBatch();
    }

    private void releaseBatch() {
        batch.release();
        batch = Unpooled.EMPTY_BUFFER;
        mark = 0;
        buffer(ByteBuffer.allocate(0));
    }
}
