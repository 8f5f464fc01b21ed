package dev.hypha.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Reads up to eight digits at once, without a branch for each.
final class DigitWords {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private DigitWords() {}

    /// Returns eight bytes, in which each digit has become its value.
    static long at(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at) ^ 0x3030303030303030L;
    }

    /// The number of digits with which a word begins.
    static int count(long word) {
        long aboveNine = ((word + 0x7676767676767676L) | word) & 0x8080808080808080L;
        return Long.numberOfTrailingZeros(aboveNine) / Byte.SIZE;
    }

    /// The number that the first digits of a word form. Each step joins neighbouring groups of digits.
    ///
    /// @param count at least 1
    static long value(long word, int count) {
        long ones = word << (Long.SIZE - Byte.SIZE * count);
        long twos = (ones * 10 + (ones >>> 8)) & 0x00FF00FF00FF00FFL;
        long fours = (twos * 100 + (twos >>> 16)) & 0x0000FFFF0000FFFFL;
        return (fours * 10_000 + (fours >>> 32)) & 0xFFFFFFFFL;
    }
}
