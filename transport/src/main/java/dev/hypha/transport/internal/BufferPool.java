package dev.hypha.transport.internal;

import hypha.shaded.io.netty.buffer.AbstractByteBufAllocator;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import hypha.shaded.io.netty.buffer.UnpooledDirectByteBuf;
import hypha.shaded.io.netty.util.ResourceLeakDetector;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Reuses the direct buffers of all connections of this process: bodies, large messages, and what is read and written.
///
/// Netty's own pool keeps its data for each thread, and has to create them for each call, because each call has a
/// virtual thread. It also returns large buffers to the system and requests them again all the time. Here any thread
/// takes the buffer of a size that was released last, which is probably still in the processor's cache.
///
/// A buffer may be larger than requested. There are four sizes between two powers of two.
final class BufferPool extends AbstractByteBufAllocator {
    static final BufferPool SHARED = new BufferPool(32 << 20);

    private static final int SMALLEST_BYTES = 4 << 10;
    /// Larger buffers are not kept.
    private static final int LARGEST_BYTES = 4 << 20;
    private static final int SIZES_PER_DOUBLING = 4;

    private final long unusedBytesMax;
    private final AtomicLong unusedBytes = new AtomicLong();
    /// The unused buffers of each size.
    private final AtomicReferenceArray<@Nullable Unused> unused =
            new AtomicReferenceArray<>(indexOf(LARGEST_BYTES) + 1);

    /// A stack of buffers. Each release creates a new object, so a thread that takes one notices every change.
    private record Unused(Reused buffer, @Nullable Unused below) {}

    /// Creates a pool.
    ///
    /// @param unusedBytesMax the memory that may be kept for later; the rest is freed when it is released
    BufferPool(long unusedBytesMax) {
        super(true);
        this.unusedBytesMax = unusedBytesMax;
    }

    /// The position of a size among all sizes, the smallest one being 0.
    private static int indexOf(int bytes) {
        int doublings = Integer.numberOfTrailingZeros(Integer.highestOneBit(bytes) / SMALLEST_BYTES);
        int step = Integer.highestOneBit(bytes) / SIZES_PER_DOUBLING;
        return doublings * SIZES_PER_DOUBLING + (bytes - Integer.highestOneBit(bytes)) / step;
    }

    /// The smallest size of this pool that has room for `bytes`.
    private static int sizeFor(int bytes) {
        if (bytes <= SMALLEST_BYTES) {
            return SMALLEST_BYTES;
        }
        int step = Integer.highestOneBit(bytes - 1) / SIZES_PER_DOUBLING;
        return (bytes + step - 1) / step * step;
    }

    @Override
    protected ByteBuf newDirectBuffer(int bytes, int bytesMax) {
        if (bytes > LARGEST_BYTES) {
            return UnpooledByteBufAllocator.DEFAULT.directBuffer(bytes, bytesMax);
        }
        int size = sizeFor(bytes);
        Unused top = take(indexOf(size));
        if (top == null) {
            return tracked(new Reused(size));
        }
        unusedBytes.addAndGet(-size);
        top.buffer.renew();
        return tracked(top.buffer);
    }

    /// Has Netty report the buffer if it is never released, if the program has asked for this. By default Netty
    /// examines one of 128 buffers, and walks the stack for it.
    private static ByteBuf tracked(ByteBuf buffer) {
        return ResourceLeakDetector.getLevel().compareTo(ResourceLeakDetector.Level.SIMPLE) > 0
                ? toLeakAwareBuffer(buffer)
                : buffer;
    }

    private @Nullable Unused take(int index) {
        Unused top = unused.get(index);
        while (top != null && !unused.compareAndSet(index, top, top.below)) {
            top = unused.get(index);
        }
        return top;
    }

    @Override
    protected ByteBuf newHeapBuffer(int bytes, int bytesMax) {
        return UnpooledByteBufAllocator.DEFAULT.heapBuffer(bytes, bytesMax);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return true;
    }

    /// The memory that is kept for later.
    long unusedBytes() {
        return unusedBytes.get();
    }

    private boolean keep(Reused buffer) {
        int size = buffer.capacity();
        if (unusedBytes.addAndGet(size) > unusedBytesMax) {
            unusedBytes.addAndGet(-size);
            return false;
        }
        int index = indexOf(size);
        Unused top = unused.get(index);
        while (!unused.compareAndSet(index, top, new Unused(buffer, top))) {
            top = unused.get(index);
        }
        return true;
    }

    private final class Reused extends UnpooledDirectByteBuf {
        Reused(int bytes) {
            super(BufferPool.this, bytes, bytes);
        }

        void renew() {
            resetRefCnt();
            clear();
        }

        @Override
        protected void deallocate() {
            if (!keep(this)) {
                super.deallocate();
            }
        }
    }
}
