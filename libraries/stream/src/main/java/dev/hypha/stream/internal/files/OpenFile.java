package dev.hypha.stream.internal.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;

/// A file that is open for the time of one read.
record OpenFile(FileChannel channel) implements Closeable {
    /// The bytes between two offsets; fewer if the file ends before.
    byte[] read(long from, long to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(to - from));
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, from + bytes.position()) < 0) {
                return Arrays.copyOf(bytes.array(), bytes.position());
            }
        }
        return bytes.array();
    }

    /// The bytes before an offset that a [Mark] covers.
    byte[] before(long offset) throws IOException {
        return read(Math.max(0, offset - Mark.SPAN), offset);
    }

    long size() throws IOException {
        return channel.size();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
