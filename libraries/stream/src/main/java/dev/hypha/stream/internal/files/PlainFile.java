package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;

/// A file that is not compressed.
///
/// @param start where its text begins
record PlainFile(FileChannel channel, long start) implements OpenFile {
    /// No text has so many zeros in a row, in any encoding.
    private static final int ZEROS = 8;

    /// Passes over leading zeros. They are what a truncation leaves if the writer keeps its offset, as with `app >
    /// app.log`.
    ///
    /// @param first the first bytes of the file
    static PlainFile of(FileChannel channel, byte[] first) throws IOException {
        PlainFile whole = new PlainFile(channel, 0);
        if (first.length < 4 || leadingZeros(first) < 4) {
            return whole;
        }
        long low = 0;
        for (long high = channel.size(); high - low > ZEROS; ) {
            long middle = (low + high) / 2;
            byte[] bytes = whole.read(middle, middle + ZEROS);
            if (leadingZeros(bytes) == bytes.length) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return new PlainFile(channel, low + leadingZeros(whole.read(low, low + 2 * ZEROS)));
    }

    private static int leadingZeros(byte[] bytes) {
        int count = 0;
        while (count < bytes.length && bytes[count] == 0) {
            count++;
        }
        return count;
    }

    @Override
    public byte[] read(long from, long to) throws IOException {
        return read(from, new byte[Math.toIntExact(to - from)]);
    }

    @Override
    public byte[] read(long from, byte[] buffer) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(buffer);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, start + from + bytes.position()) < 0) {
                return Arrays.copyOf(bytes.array(), bytes.position());
            }
        }
        return bytes.array();
    }

    @Override
    public long size() throws IOException {
        return Math.max(0, channel.size() - start);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
