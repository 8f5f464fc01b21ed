package dev.hypha.stream.internal.files.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;

/// Gives the same `String` for a short text that comes again, as keys do. Its hash is then known, and it is equal to
/// itself at once. Thread safe: threads may overwrite each other's entries, which do not change.
public final class ShortTexts {
    private static final int BITS = 13;

    private record Entry(long first, long second, String text) {}

    private final @Nullable Entry[] entries = new Entry[1 << BITS];

    /// The text of some bytes of ASCII, none of which is 0. The array needs [Words#SLACK].
    public String of(byte[] bytes, int from, int to) {
        int length = to - from;
        if (length > 2 * Long.BYTES) {
            return new String(bytes, from, length, ISO_8859_1);
        }
        long first = Words.first(Words.at(bytes, from), length);
        long second = Words.first(Words.at(bytes, from + Long.BYTES), length - Long.BYTES);
        int at = (int) (((first * 0x9E3779B97F4A7C15L + second) * 0xBF58476D1CE4E5B9L) >>> (Long.SIZE - BITS));
        @Nullable Entry known = entries[at];
        if (known != null && known.first == first && known.second == second) {
            return known.text;
        }
        // With a second place, two frequent texts seldom push each other out.
        @Nullable Entry beside = entries[at ^ 1];
        if (beside != null && beside.first == first && beside.second == second) {
            return beside.text;
        }
        String text = new String(bytes, from, length, ISO_8859_1);
        // Where texts never repeat, an entry for each would only make work for the garbage collector.
        if (known == null || beside == null || from % 16 == 0) {
            entries[known != null && (beside == null || from % 32 == 0) ? at ^ 1 : at] = new Entry(first, second, text);
        }
        return text;
    }
}
