package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.util.zip.CRC32C;

/// The CRC32C of all bytes of a file up to an offset, which can be continued from its stored value.
final class Checksum {
    static final long UNKNOWN = -1;

    private static final int POLYNOMIAL = 0x82F63B78;
    private static final int CHUNK = 1 << 20;

    private Checksum() {}

    static long of(OpenFile file, long from, long to) throws IOException {
        CRC32C sum = new CRC32C();
        for (long at = from; at < to; at += CHUNK) {
            sum.update(file.read(at, Math.min(to, at + CHUNK)));
        }
        return sum.getValue();
    }

    /// Adds bytes. Java cannot set a sum, so this first adds the four bytes that lead to it, found by running the
    /// division backwards.
    static long extended(long before, byte[] bytes, int from, int to) {
        if (before == UNKNOWN) {
            return UNKNOWN;
        }
        int register = ~(int) before;
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            register = register < 0 ? ((register ^ POLYNOMIAL) << 1) | 1 : register << 1;
        }
        CRC32C sum = new CRC32C();
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            sum.update(~register >>> shift);
        }
        sum.update(bytes, from, to - from);
        return sum.getValue();
    }
}
