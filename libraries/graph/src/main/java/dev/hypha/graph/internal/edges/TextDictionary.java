package dev.hypha.graph.internal.edges;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.VertexIds;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Arrays;

/// The text ids of a graph, outside the heap. The number of a text is its position in the order of their bytes in
/// UTF-8, so it does not depend on the order of the source. A [TextIndex] fills it.
final class TextDictionary implements VertexIds, AutoCloseable {
    /// An entry for each text: a `long` with its length and the order of its arrival, then its bytes, padded to 8.
    final ScratchFile entries = new ScratchFile();

    /// For each number, the index of its entry.
    final ScratchFile order = new ScratchFile();

    /// Appends an entry, and returns its index.
    long add(byte[] text, int arrival) {
        long entry = entries.grow(longsOf(text.length));
        entries.set(entry, (long) text.length << Integer.SIZE | arrival);
        MemorySegment.copy(text, 0, entries.memory(), ValueLayout.JAVA_BYTE, start(entry), text.length);
        return entry;
    }

    private static long longsOf(int length) {
        return 1L + Math.ceilDiv(length, Long.BYTES);
    }

    private static long start(long entry) {
        return (entry + 1) * Long.BYTES;
    }

    int length(long entry) {
        return (int) (entries.get(entry) >>> Integer.SIZE);
    }

    int arrival(long entry) {
        return (int) entries.get(entry);
    }

    byte[] bytes(long entry) {
        byte[] text = new byte[length(entry)];
        MemorySegment.copy(entries.memory(), ValueLayout.JAVA_BYTE, start(entry), text, 0, text.length);
        return text;
    }

    /// Eight bytes of a text, the first one highest; zeros follow its end.
    long word(long entry, int index) {
        long word = entries.get(entry + 1 + index);
        return ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? word : Long.reverseBytes(word);
    }

    int compare(long one, long other) {
        int words = Math.ceilDiv(Math.min(length(one), length(other)), Long.BYTES);
        for (int index = 0; index < words; index++) {
            int sign = Long.compareUnsigned(word(one, index), word(other, index));
            if (sign != 0) {
                return sign;
            }
        }
        return Integer.compare(length(one), length(other));
    }

    long size() {
        return order.count();
    }

    /// A hash of all texts.
    long hash() {
        long hash = 0;
        for (long number = 0; number < size(); number++) {
            long entry = order.get(number);
            hash = LongIndex.mix(hash) + length(entry);
            for (int index = 0; index < longsOf(length(entry)) - 1; index++) {
                hash = LongIndex.mix(hash) + word(entry, index);
            }
        }
        return hash;
    }

    @Override
    public long numberOf(String id) {
        byte[] wanted = id.getBytes(UTF_8);
        long low = 0;
        long high = size();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(bytes(order.get(middle)), wanted) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low < size() && idOf(low).equals(id)) {
            return low;
        }
        throw new GraphException(
                GraphException.Kind.SPECIFICATION,
                "the graph has no vertex '" + id + "'; name one that it has"
                        + (size() == 0 ? "" : ", such as '" + idOf(Math.min(low, size() - 1)) + "'"));
    }

    @Override
    public String idOf(long number) {
        if (number < 0 || number >= size()) {
            throw new IllegalArgumentException(
                    "the vertices have the numbers 0 to " + (size() - 1) + ", was " + number);
        }
        return new String(bytes(order.get(number)), UTF_8);
    }

    @Override
    public void close() {
        entries.close();
        order.close();
    }
}
