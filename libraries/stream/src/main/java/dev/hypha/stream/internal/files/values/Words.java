package dev.hypha.stream.internal.files.values;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Looks at eight bytes at a time. A search gives a word in which the high bit of the first byte that it has found is
/// set, and of no byte before it.
public final class Words {
    /// How many bytes an array needs after a text, so that whole words can be read anywhere in it.
    public static final int SLACK = 2 * Long.BYTES;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private Words() {}

    public static long at(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }

    /// Searches for a character of ASCII.
    public static long find(long word, int wanted) {
        long difference = word ^ (ONES * wanted);
        return (difference - ONES) & ~difference & HIGH_BITS;
    }

    /// Searches for a control character, or a byte that is not of ASCII.
    public static long findUnusual(long word) {
        return ((word - ONES * ' ') | word) & HIGH_BITS;
    }

    /// Compares a word with a form such as `0000-00-`, in which `0` stands for any digit.
    ///
    /// @param limits from [#limitsOf]
    /// @return the value of each digit in its byte, or a negative number
    static long digitsIn(long word, long form, long limits) {
        long digits = word ^ form;
        return (((digits + limits) | digits) & HIGH_BITS) == 0 ? digits : -1;
    }

    /// What makes a byte overflow if it does not fit a form.
    static long limitsOf(long form) {
        long limits = 0;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            limits |= (long) (((form >>> shift) & 0xFF) == '0' ? 0x7F - 9 : 0x7F) << shift;
        }
        return limits;
    }

    /// Searches for a byte that is no digit.
    static long findNoDigit(long word) {
        long digits = word ^ (ONES * '0');
        return ((digits + ONES * (0x7F - 9)) | digits) & HIGH_BITS;
    }

    /// The number that the first 1 to 8 bytes have, or a negative one if they are not all digits.
    public static long number(long word, int count) {
        long digits = (word ^ (ONES * '0')) << (Long.SIZE - Byte.SIZE * count);
        if ((((digits + ONES * (0x7F - 9)) | digits) & HIGH_BITS) != 0) {
            return -1;
        }
        long pairs = (10 * digits + (digits >>> 8)) & 0x00FF00FF00FF00FFL;
        long fours = (100 * pairs + (pairs >>> 16)) & 0x0000FFFF0000FFFFL;
        return (10_000 * fours + (fours >>> 32)) & 0xFFFFFFFFL;
    }

    /// How many digits a word begins with.
    public static int leadingDigits(long word) {
        return place(findNoDigit(word));
    }

    /// Keeps the first bytes of a word: none for a count up to 0, and all from 8 on.
    static long first(long word, int count) {
        int bits = 4 * Math.min(Math.max(count, 0), Long.BYTES); // shifted twice, as a shift by 64 does nothing
        return word & ~(-1L << bits << bits);
    }

    /// The place in its word of the byte that a search has found.
    public static int place(long found) {
        return Long.numberOfTrailingZeros(found) >>> 3;
    }

    /// The position of the next of three characters, or `to`.
    public static int indexOf(byte[] bytes, int from, int to, int one, int two, int three) {
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            long word = at(bytes, at);
            long found = find(word, one) | find(word, two) | find(word, three);
            if (found != 0) {
                return at + place(found);
            }
        }
        while (at < to && bytes[at] != one && bytes[at] != two && bytes[at] != three) {
            at++;
        }
        return at;
    }

    public static boolean isAscii(byte[] bytes, int from, int to) {
        long bits = 0;
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            bits |= at(bytes, at);
        }
        for (; at < to; at++) {
            bits |= bytes[at];
        }
        return (bits & HIGH_BITS) == 0;
    }
}
