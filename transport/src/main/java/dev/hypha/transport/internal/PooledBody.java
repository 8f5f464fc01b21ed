package dev.hypha.transport.internal;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.transport.OutgoingBody;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// A body that starts as a small array on the heap, which is enough for most bodies, and continues in pooled memory.
final class PooledBody extends OutgoingBody {
    private static final int HEAP_START = 256;
    private static final int HEAP_MAX = 2048;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).order(ByteOrder.LITTLE_ENDIAN);

    private final ByteBufAllocator memory;
    private final int bytesMax;
    private @Nullable ByteBuf pooled;
    private boolean closed;

    PooledBody(ByteBufAllocator memory, ValueCodec values, int bytesMax) {
        super(values, ByteBuffer.allocate(HEAP_START));
        this.memory = memory;
        this.bytesMax = bytesMax;
    }

    @Override
    protected void grow(int needed) {
        if (closed) {
            throw new IllegalStateException("the body is closed");
        }
        ByteBuffer old = buffer();
        long least = (long) old.position() + needed;
        if (least > bytesMax) {
            throw new WireException(
                    "HYP-NET-011 a message of more than " + bytesMax + " bytes cannot be sent; use a channel");
        }
        int size = (int) Math.min(bytesMax, Math.max(least, 2L * old.capacity()));
        old.flip();
        if (size <= HEAP_MAX) {
            buffer(ByteBuffer.allocate(size).put(old));
            return;
        }
        ByteBuf larger = memory.directBuffer(size, size);
        buffer(larger.nioBuffer(0, size).put(old));
        if (pooled != null) {
            pooled.release();
        }
        pooled = larger;
    }

    @Override
    public int size() {
        return buffer().position();
    }

    /// Returns the written bytes by reference.
    ///
    /// @return a new reference, or null if it is on the heap
    @Nullable
    ByteBuf reference() {
        if (closed) {
            throw new IllegalStateException("the body is closed");
        }
        return pooled == null ? null : pooled.retainedSlice(0, size());
    }

    /// Copies the written bytes.
    void copyTo(ByteBuffer target) {
        if (closed) {
            throw new IllegalStateException("the body is closed");
        }
        int size = size();
        target.put(target.position(), buffer(), 0, size).position(target.position() + size);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            buffer(NOTHING);
            if (pooled != null) {
                pooled.release();
                pooled = null;
            }
        }
    }
}
