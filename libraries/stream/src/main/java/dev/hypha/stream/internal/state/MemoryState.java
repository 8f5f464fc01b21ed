package dev.hypha.stream.internal.state;

import dev.hypha.stream.spi.StateStore;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// A worker's state on the heap.
public final class MemoryState implements StateStore {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final NavigableMap<byte[], byte[]> entries = new TreeMap<>(MemoryState::compare);

    /// As `Arrays.compareUnsigned`, whose set-up takes longer than comparing a short key.
    private static int compare(byte[] one, byte[] other) {
        int common = Math.min(one.length, other.length);
        if (common < Long.BYTES) {
            return Arrays.compareUnsigned(one, other);
        }
        for (int at = 0; at < common; at += Long.BYTES) {
            int from = Math.min(at, common - Long.BYTES);
            long first = (long) WORDS.get(one, from);
            long second = (long) WORDS.get(other, from);
            if (first != second) {
                return Long.compareUnsigned(first, second);
            }
        }
        return one.length - other.length;
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        return Optional.ofNullable(entries.get(key));
    }

    @Override
    public void put(byte[] key, byte[] value) {
        entries.put(key, value);
    }

    @Override
    public void delete(byte[] key) {
        entries.remove(key);
    }

    @Override
    public Optional<Map.Entry<byte[], byte[]>> first(byte[] from, byte[] to) {
        return Optional.ofNullable(entries.ceilingEntry(from))
                .filter(entry -> Arrays.compareUnsigned(entry.getKey(), to) < 0);
    }

    @Override
    public Snapshot snapshot() {
        byte[][] keys = entries.keySet().toArray(byte[][]::new);
        byte[][] values = entries.values().toArray(byte[][]::new);
        return reader -> IntStream.range(0, keys.length).forEach(each -> reader.accept(keys[each], values[each]));
    }

    @Override
    public void close() {
        entries.clear();
    }
}
