package dev.hypha.wasm.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Extism's memory between host and guest: blocks that the guest reads and writes through imports. An address is never
/// used twice in a call. For one thread at a time.
final class Blocks {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// What a block or a variable costs besides its bytes, which also limits their number.
    static final int OVERHEAD = 96;

    private static final Block NONE = new Block(0, new byte[0]);

    /// @param start its address
    @SuppressWarnings("ArrayRecordComponent") // the guest writes into it
    private record Block(long start, byte[] bytes) {
        boolean has(long address) {
            return address >= start && address - start < bytes.length;
        }
    }

    private final long limit;
    private final NavigableMap<Long, Block> byStart = new TreeMap<>();

    /// Blocks that the guest has handed to the host. Some kits read them afterwards, so they stay while there is room.
    private final Set<Long> handedOver = new HashSet<>();

    private Block input = NONE;
    private Block last = NONE;
    private long next;
    private long used;
    private long reserved;

    Blocks(long limit) {
        this.limit = limit;
    }

    /// Drops all blocks, and makes one that does not count.
    ///
    /// @return its address
    long reset(byte[] content) {
        byStart.clear();
        handedOver.clear();
        next = Long.BYTES;
        used = 0;
        input = content.length == 0 ? NONE : place(content);
        last = input;
        return input.start;
    }

    private Block place(byte[] bytes) {
        Block block = new Block(next, bytes);
        byStart.put(next, block);
        next += (bytes.length + 2L * Long.BYTES) & -Long.BYTES;
        return block;
    }

    /// Takes or gives back room for what outlasts a call.
    void reserve(long bytes) {
        makeRoom(bytes);
        reserved += bytes;
    }

    private void makeRoom(long bytes) {
        if (bytes > limit - reserved - used) {
            handedOver.forEach(this::remove);
            handedOver.clear();
        }
        if (bytes > limit - reserved - used) {
            throw Guest.Stop.atLimit("needs more than " + limit + " bytes for its output, blocks and variables; free"
                    + " blocks, or deploy it with more --output-limit");
        }
    }

    /// Returns 0 for no bytes.
    long allocate(long length) {
        if (length == 0) {
            return 0;
        }
        makeRoom(length < 0 || length > limit ? Long.MAX_VALUE : length + OVERHEAD);
        used += length + OVERHEAD;
        last = place(new byte[(int) length]);
        return last.start;
    }

    long put(byte[] content) {
        long address = allocate(content.length);
        System.arraycopy(content, 0, last.bytes, 0, content.length);
        return address;
    }

    /// Ignores an unknown address, as Extism does.
    void free(long address) {
        handedOver.remove(address);
        remove(address);
    }

    private void remove(long address) {
        @Nullable Block gone = address == input.start ? null : byStart.remove(address);
        if (gone != null) {
            used -= gone.bytes.length + OVERHEAD;
            last = input;
        }
    }

    /// Returns 0 for an unknown address.
    int length(long address) {
        return byStart.getOrDefault(address, NONE).bytes.length;
    }

    /// Returns the bytes of a block that the guest no longer needs.
    byte[] take(long address) {
        if (address == 0) {
            return NONE.bytes;
        }
        @Nullable Block block = byStart.get(address);
        if (block == null) {
            throw unknown(address);
        }
        handedOver.add(address);
        return block.bytes;
    }

    /// Returns a view, which stays valid if the guest frees the block.
    ByteBuffer view(long address, long length) {
        if (length == 0) {
            return ByteBuffer.allocate(0);
        }
        Block block = find(address);
        if (length < 0 || length > block.bytes.length - (address - block.start)) {
            throw unknown(address + length);
        }
        return ByteBuffer.wrap(block.bytes, (int) (address - block.start), (int) length);
    }

    private Block find(long address) {
        if (!last.has(address)) {
            Map.@Nullable Entry<Long, Block> found = byStart.floorEntry(address);
            if (found == null || !found.getValue().has(address)) {
                throw unknown(address);
            }
            last = found.getValue();
        }
        return last;
    }

    private static Guest.Stop unknown(long address) {
        return Guest.Stop.trap("has trapped: it uses the address " + address + ", which is in none of Extism's blocks");
    }

    int loadByte(long address) {
        Block block = find(address);
        return block.bytes[(int) (address - block.start)] & 0xff;
    }

    void storeByte(long address, long value) {
        Block block = find(address);
        block.bytes[(int) (address - block.start)] = (byte) value;
    }

    /// Reads zeros beyond the end of the block, because kits copy whole words.
    long loadLong(long address) {
        Block block = find(address);
        int at = (int) (address - block.start);
        return at <= block.bytes.length - Long.BYTES
                ? (long) LONGS.get(block.bytes, at)
                : (long) LONGS.get(Arrays.copyOfRange(block.bytes, at, at + Long.BYTES), 0);
    }

    void storeLong(long address, long value) {
        Block block = find(address);
        int at = (int) (address - block.start);
        if (at <= block.bytes.length - Long.BYTES) {
            LONGS.set(block.bytes, at, value);
        } else {
            for (int i = 0; at + i < block.bytes.length; i++) {
                block.bytes[at + i] = (byte) (value >>> (Byte.SIZE * i));
            }
        }
    }

    long usedBytes() {
        return used;
    }
}
