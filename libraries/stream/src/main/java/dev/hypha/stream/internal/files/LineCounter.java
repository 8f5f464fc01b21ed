package dev.hypha.stream.internal.files;

import java.io.IOException;

/// Finds the numbers of a file's lines. Only broken lines need them, so they are neither counted before nor stored.
final class LineCounter {
    private static final int CHUNK = 1 << 16;

    private long counted;
    private long line = 1;
    private int last;

    /// The number of the line that begins at an offset. An earlier offset than before only counts nothing more.
    long lineAt(long offset, OpenFile file, Lines lines) throws IOException {
        while (counted < offset) {
            long to = Math.min(offset, counted + CHUNK);
            byte[] bytes = file.read(counted, to);
            for (int at = 0; at + lines.width <= bytes.length; at += lines.width) {
                int unit = lines.unit(bytes, at);
                line += unit == '\r' || (unit == '\n' && last != '\r') ? 1 : 0;
                last = unit;
            }
            counted = to;
        }
        return line;
    }
}
