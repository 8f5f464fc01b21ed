package dev.hypha.stream.internal.state;

import dev.hypha.stream.internal.data.KeyBytes;
import dev.hypha.stream.spi.StateStore;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A worker's state on the heap. Keys with the same beginning form a section, which is a hash table until its order is
/// first asked for: most state is only read by key, and a tree costs a cache miss at every level.
public final class MemoryState implements StateStore {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /// The id of a step, and one letter.
    private static final int PREFIX_BYTES = 5;

    /// The headers of the two arrays of an entry, and its objects in a map.
    private static final int ENTRY_BYTES = 100;

    private final NavigableMap<byte[], Section> sections = new TreeMap<>(MemoryState::compare);
    private long heapBytes;

    /// At most one of its maps has entries.
    private static final class Section {
        Map<KeyBytes, byte[]> hashed = new HashMap<>();
        final NavigableMap<byte[], byte[]> sorted = new TreeMap<>(MemoryState::compare);
        boolean isSorted;

        NavigableMap<byte[], byte[]> inOrder() {
            if (!isSorted) {
                hashed.forEach((key, value) -> sorted.put(key.bytes, value));
                hashed = Map.of();
                isSorted = true;
            }
            return sorted;
        }
    }

    private static byte[] prefixOf(byte[] key) {
        return Arrays.copyOf(key, Math.min(key.length, PREFIX_BYTES));
    }

    private Section sectionOf(byte[] key) {
        return sections.computeIfAbsent(prefixOf(key), _ -> new Section());
    }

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
        Section section = sectionOf(key);
        return Optional.ofNullable(section.isSorted ? section.sorted.get(key) : section.hashed.get(new KeyBytes(key)));
    }

    @Override
    public void put(byte[] key, byte[] value) {
        Section section = sectionOf(key);
        byte[] old = section.isSorted ? section.sorted.put(key, value) : section.hashed.put(new KeyBytes(key), value);
        heapBytes += sizeOf(key, value) - sizeOf(key, old);
    }

    @Override
    public void delete(byte[] key) {
        Section section = sectionOf(key);
        heapBytes -=
                sizeOf(key, section.isSorted ? section.sorted.remove(key) : section.hashed.remove(new KeyBytes(key)));
    }

    private static long sizeOf(byte[] key, byte @Nullable [] value) {
        return value == null ? 0 : (long) ENTRY_BYTES + key.length + value.length;
    }

    /// About how much of the heap the entries take.
    long heapBytes() {
        return heapBytes;
    }

    @Override
    public Optional<Map.Entry<byte[], byte[]>> first(byte[] from, byte[] to) {
        for (var section = sections.ceilingEntry(prefixOf(from));
                section != null && compare(section.getKey(), to) < 0;
                section = sections.higherEntry(section.getKey())) {
            var entry = section.getValue().inOrder().ceilingEntry(from);
            if (entry != null) {
                return compare(entry.getKey(), to) < 0 ? Optional.of(entry) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    @Override
    public Snapshot snapshot() {
        List<byte[]> keysAndValues = new ArrayList<>();
        for (Section section : sections.values()) {
            section.hashed.forEach((key, value) -> Collections.addAll(keysAndValues, key.bytes, value));
            section.sorted.forEach((key, value) -> Collections.addAll(keysAndValues, key, value));
        }
        return reader -> {
            for (int at = 0; at < keysAndValues.size(); at += 2) {
                reader.accept(keysAndValues.get(at), keysAndValues.get(at + 1));
            }
        };
    }

    @Override
    public void close() {
        sections.clear();
    }
}
