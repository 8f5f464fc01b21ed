package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hypha.shaded.io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class BufferPoolTest {
    private static final int LARGEST = 4 << 20;

    private final BufferPool pool = new BufferPool(2 * LARGEST);

    @ParameterizedTest
    @ValueSource(ints = {1, 4095, 4096, 4097, 5120, 5121, 8191, 8192, 8193, 11_136, 1 << 20, (1 << 20) + 1, LARGEST})
    void aBufferHasRoomAndIsUsedAgain(int bytes) {
        ByteBuf first = pool.directBuffer(bytes);
        int capacity = first.capacity();
        assertTrue(capacity >= bytes && capacity <= Math.max(4096, bytes * 5L / 4 + 1), bytes + ": " + capacity);
        ByteBuffer memory = first.nioBuffer(0, bytes);
        memory.put(0, (byte) 42);
        first.writeZero(bytes);
        memory.put(0, (byte) 42);
        first.release();
        assertEquals(capacity, pool.unusedBytes());

        ByteBuf second = pool.directBuffer(bytes);
        assertEquals(0, pool.unusedBytes());
        assertEquals(42, second.getByte(0), "the same memory");
        assertEquals(0, second.readableBytes());
        assertEquals(1, second.refCnt());
        second.release();
    }

    @Test
    void aBufferComesBackOnlyWhenItsLastPartIsReleased() {
        ByteBuf whole = pool.directBuffer(10_000).writeZero(10_000);
        ByteBuf part = whole.retainedSlice(5_000, 10);
        whole.release();
        assertEquals(0, pool.unusedBytes());
        part.release();
        assertTrue(pool.unusedBytes() >= 10_000);
    }

    @Test
    void itKeepsNoMoreThanItsLimit() {
        List<ByteBuf> taken = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            taken.add(pool.directBuffer(LARGEST));
        }
        taken.add(pool.directBuffer(LARGEST + 1));
        taken.forEach(ByteBuf::release);
        assertEquals(2 * LARGEST, pool.unusedBytes());
    }

    /// One thread fills buffers and another one checks and releases them.
    @Test
    void noBufferHasTwoOwners() throws InterruptedException {
        BlockingQueue<ByteBuf> passed = new LinkedBlockingQueue<>(20);
        int buffers = 20_000;
        Thread writer = Thread.startVirtualThread(() -> {
            Random random = new Random(1);
            for (int i = 0; i < buffers; i++) {
                ByteBuf buffer = pool.directBuffer(8 + random.nextInt(20_000));
                try {
                    passed.put(buffer.writeInt(i).setInt(buffer.capacity() - Integer.BYTES, i));
                } catch (InterruptedException e) {
                    return;
                }
            }
        });
        for (int i = 0; i < buffers; i++) {
            ByteBuf buffer = passed.take();
            assertEquals(i, buffer.readInt());
            assertEquals(i, buffer.getInt(buffer.capacity() - Integer.BYTES));
            buffer.release();
        }
        writer.join();
    }
}
