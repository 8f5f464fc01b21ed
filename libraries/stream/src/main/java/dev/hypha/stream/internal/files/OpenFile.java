package dev.hypha.stream.internal.files;

import java.io.Closeable;
import java.io.IOException;

/// The text of a file, by its offsets.
sealed interface OpenFile extends Closeable permits PlainFile, GzipFile, ObjectText {
    /// The bytes between two offsets; fewer if the text ends before.
    byte[] read(long from, long to) throws IOException;

    /// Reads as many bytes as a buffer has. The result may be that buffer.
    default byte[] read(long from, byte[] buffer) throws IOException {
        return read(from, from + buffer.length);
    }

    long size() throws IOException;

    /// The bytes before an offset that a [Mark] covers.
    default byte[] before(long offset) throws IOException {
        return read(Math.max(0, offset - Mark.SPAN), offset);
    }
}
