package dev.hypha.sql.duckdb.internal.child;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Searches eight bytes at a time. A line end must follow, and [#PADDING] bytes after that.
final class Bytes {
    static final int PADDING = 16;
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long TOPS = 0x8080808080808080L;

    private Bytes() {}

    /// Finds the first quote, control character or given sign.
    static int find(byte[] bytes, int from, int sign) {
        for (int at = from; ; at += Long.BYTES) {
            long word = (long) WORDS.get(bytes, at);
            long found = (((word ^ (ONES * sign)) - ONES) | ((word ^ (ONES * '"')) - ONES) | (word - ONES * ' '))
                    & ~word
                    & TOPS;
            if (found != 0) {
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
    }

    static int digitsEnd(byte[] bytes, int from) {
        for (int at = from; ; at += Long.BYTES) {
            long digits = (long) WORDS.get(bytes, at) ^ (ONES * '0');
            long others = ((digits + ONES * (0x80 - 10)) | digits) & TOPS;
            if (others != 0) {
                return at + (Long.numberOfTrailingZeros(others) >>> 3);
            }
        }
    }

    /// May also look at some bytes behind the limit.
    static boolean isAscii(byte[] bytes, int limit) {
        long all = 0;
        for (int at = 0; at < limit; at += Long.BYTES) {
            all |= (long) WORDS.get(bytes, at);
        }
        return (all & TOPS) == 0;
    }

    static long word(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }
}
