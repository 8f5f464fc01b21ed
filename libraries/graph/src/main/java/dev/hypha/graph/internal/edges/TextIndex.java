package dev.hypha.graph.internal.edges;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.graph.GraphException;
import dev.hypha.spi.internal.Thresholds;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.function.LongUnaryOperator;

/// Fills a [TextDictionary] with distinct texts, by a hash table outside the heap. A hash only finds candidates: their
/// bytes decide. Used by one thread.
final class TextIndex implements AutoCloseable {
    static final int ABSENT = -1;

    /// The most texts for one [#prefetch].
    static final int BATCH = Thresholds.of(256, 4);

    private static final int TEXTS_MAX = 1 << 30;
    private static final int FIRST_SLOTS = Thresholds.of(1 << 12, 2);

    /// A slot has the index of an entry plus one in its lower bits, and the upper bits of the text's hash above.
    private static final int ENTRY_BITS = 40;

    private static final long ENTRY_MASK = (1L << ENTRY_BITS) - 1;

    /// Tests leave few different hashes.
    private static final long HASH_MASK = Thresholds.of(-1, 0xFF);

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final TextDictionary dictionary;
    private final long[] hashes = new long[BATCH];
    private final long[] fetched = new long[BATCH];
    private ScratchFile slots = new ScratchFile();

    /// The text that is looked for, in the form of [TextDictionary#word].
    private long[] words = new long[4];

    TextIndex(TextDictionary dictionary) {
        this.dictionary = dictionary;
        var _ = slots.grow(FIRST_SLOTS);
    }

    /// Returns how many other texts have arrived before this one first did; [#ABSENT] for a new one that is not added.
    int arrivalOf(byte[] text, boolean adds) {
        int count = split(text);
        return arrivalOf(text, count, hashOf(text.length, count), adds);
    }

    /// The same for a text at a position of the last [#prefetch].
    int arrivalOfFetched(byte[] text, int position, boolean adds) {
        return arrivalOf(text, split(text), hashes[position], adds);
    }

    private int arrivalOf(byte[] text, int count, long hash, boolean adds) {
        long mask = slots.count() - 1;
        long place = hash & mask;
        for (long slot = slots.get(place); slot != 0; slot = slots.get(place)) {
            long entry = (slot & ENTRY_MASK) - 1;
            if ((slot ^ hash) >>> ENTRY_BITS == 0 && isWanted(entry, text.length, count)) {
                return dictionary.arrival(entry);
            }
            place = (place + 1) & mask;
        }
        return adds ? add(text, hash, place) : ABSENT;
    }

    /// Brings what [#arrivalOf] will read for some texts into the processor's cache. That rarely has it, and in these
    /// short loops the waits for memory overlap.
    void prefetch(byte[][] texts, int count) {
        long mask = slots.count() - 1;
        for (int at = 0; at < count; at++) {
            hashes[at] = hashOf(texts[at].length, split(texts[at]));
        }
        for (int at = 0; at < count; at++) {
            fetched[at] = slots.get(hashes[at] & mask) & ENTRY_MASK;
        }
        for (int at = 0; at < count; at++) {
            fetched[at] = fetched[at] == 0 ? 0 : dictionary.length(fetched[at] - 1);
        }
    }

    /// Refuses half a surrogate pair, which would become `?`, and so another text.
    static byte[] bytesOf(String id) {
        byte[] bytes = id.getBytes(UTF_8);
        if (hasQuestionMark(bytes) && !UTF_8.newEncoder().canEncode(id)) {
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    "the id '" + id + "' has half of a surrogate pair; do not cut texts within a character");
        }
        return bytes;
    }

    private static boolean hasQuestionMark(byte[] bytes) {
        for (byte each : bytes) {
            if (each == '?') {
                return true;
            }
        }
        return false;
    }

    /// Fills the words, and returns their number.
    private int split(byte[] text) {
        int whole = text.length / Long.BYTES;
        if (words.length <= whole) {
            words = new long[2 * whole];
        }
        for (int index = 0; index < whole; index++) {
            words[index] = (long) WORDS.get(text, index * Long.BYTES);
        }
        words[whole] = 0;
        for (int at = whole * Long.BYTES, shift = Long.SIZE - Byte.SIZE; at < text.length; at++, shift -= Byte.SIZE) {
            words[whole] |= Byte.toUnsignedLong(text[at]) << shift;
        }
        return Math.ceilDiv(text.length, Long.BYTES);
    }

    private long hashOf(int length, int count) {
        long hash = length;
        for (int index = 0; index < count; index++) {
            hash = LongIndex.mix(hash ^ words[index]);
        }
        return hash & HASH_MASK;
    }

    private boolean isWanted(long entry, int length, int count) {
        if (dictionary.length(entry) != length) {
            return false;
        }
        for (int index = 0; index < count; index++) {
            if (dictionary.word(entry, index) != words[index]) {
                return false;
            }
        }
        return true;
    }

    private int add(byte[] text, long hash, long place) {
        int arrival = (int) dictionary.size();
        if (arrival == TEXTS_MAX) {
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    "the graph has more than " + TEXTS_MAX + " text ids; give its vertices numbers instead");
        }
        long entry = dictionary.add(text, arrival);
        dictionary.order.add(entry);
        slots.set(place, slotOf(hash, entry));
        if (2 * dictionary.size() > slots.count()) {
            enlarge();
        }
        return arrival;
    }

    private static long slotOf(long hash, long entry) {
        return (hash & ~ENTRY_MASK) | (entry + 1);
    }

    private void enlarge() {
        long count = 2 * slots.count();
        slots.close();
        slots = new ScratchFile();
        var _ = slots.grow(count);
        for (long arrival = 0; arrival < dictionary.size(); arrival++) {
            long entry = dictionary.order.get(arrival);
            byte[] text = dictionary.bytes(entry);
            long hash = hashOf(text.length, split(text));
            long place = hash & (count - 1);
            while (slots.get(place) != 0) {
                place = (place + 1) & (count - 1);
            }
            slots.set(place, slotOf(hash, entry));
        }
    }

    /// Gives the texts their numbers. Nothing may be looked for afterwards.
    ///
    /// @return the number for each order of arrival; valid until this index is closed
    LongUnaryOperator sort() {
        mergeSort(0, dictionary.size());
        for (long number = 0; number < dictionary.size(); number++) {
            slots.set(dictionary.arrival(dictionary.order.get(number)), number);
        }
        return slots::get;
    }

    /// The JDK sorts only arrays in the heap. The slots are the room for merging.
    private void mergeSort(long from, long to) {
        if (to - from < 2) {
            return;
        }
        Interruption.check();
        long middle = (from + to) >>> 1;
        mergeSort(from, middle);
        mergeSort(middle, to);
        ScratchFile order = dictionary.order;
        for (long at = from; at < middle; at++) {
            slots.set(at, order.get(at));
        }
        for (long left = from, right = middle, at = from; left < middle; at++) {
            boolean takesLeft = right == to || dictionary.compare(slots.get(left), order.get(right)) < 0;
            order.set(at, takesLeft ? slots.get(left++) : order.get(right++));
        }
    }

    @Override
    public void close() {
        slots.close();
    }
}
