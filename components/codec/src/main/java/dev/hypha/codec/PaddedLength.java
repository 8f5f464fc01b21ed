package dev.hypha.codec;

import org.apache.fory.memory.MemoryBuffer;

/// A varint with one byte more than it needs. It carries a flag that Fory's readers, and so older nodes, ignore.
final class PaddedLength {
    private static final int MORE = 0x80;
    private static final int VAR_INT_BYTES_MAX = 5;

    private PaddedLength() {}

    static void write(MemoryBuffer buffer, int length) {
        int rest = length;
        do {
            buffer.writeByte((rest & 0x7f) | MORE);
            rest >>>= 7;
        } while (rest != 0);
        buffer.writeByte(0);
    }

    /// Whether the next varint is padded. It stays unread.
    static boolean isNext(MemoryBuffer buffer) {
        int at = 0;
        buffer.checkReadableBytes(1);
        while (buffer.getByte(buffer.readerIndex() + at) < 0 && at < VAR_INT_BYTES_MAX) {
            at++;
            buffer.checkReadableBytes(at + 1);
        }
        return at > 0 && buffer.getByte(buffer.readerIndex() + at) == 0;
    }
}
