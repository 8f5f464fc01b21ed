package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Bytes of a file, and the events of its usual rows, which another thread may have decoded. Not thread safe.
final class Chunk<T> {
    /// The events of the rows between two positions.
    record Rows<T>(int from, int to, List<T> events) {}

    /// The offset of the first byte.
    final long base;

    /// The offset up to which bytes were asked for.
    final long until;

    final byte[] bytes;

    /// Rows that begin here or later belong to the next chunk.
    final int rowsEnd;

    final Head<T> head;
    private final Deque<Rows<T>> decoded = new ArrayDeque<>();

    /// Reads from an offset on, and the bytes before it that a [Mark] covers.
    Chunk(OpenFile file, Head<T> head, long offset, long rowsUntil, long until) throws IOException {
        this(head, offset, rowsUntil, until, file.read(baseOf(offset), until));
    }

    /// @param buffer one with [#lengthOf] bytes
    Chunk(OpenFile file, Head<T> head, long offset, long rowsUntil, byte[] buffer) throws IOException {
        this(head, offset, rowsUntil, baseOf(offset) + buffer.length, file.read(baseOf(offset), buffer));
    }

    private Chunk(Head<T> head, long offset, long rowsUntil, long until, byte[] bytes) {
        this.head = head;
        this.base = baseOf(offset);
        this.until = until;
        this.bytes = bytes;
        this.rowsEnd = (int) Math.min(bytes.length, rowsUntil - base);
    }

    private static long baseOf(long offset) {
        return Math.max(0, offset - Mark.SPAN);
    }

    static int lengthOf(long offset, long until) {
        return Math.toIntExact(until - baseOf(offset));
    }

    /// Decodes the usual rows from an offset on. It takes the first line for a row, which is wrong within quotes; but
    /// the reader only asks for rows where it knows that one begins.
    void decodeAhead(long offset) {
        Lines lines = head.lines();
        int to = bytes.length;
        int at = lines.after(bytes, lines.end(bytes, Math.clamp(offset - base - 1, 0, to), to), to);
        while (at < rowsEnd) {
            Rows<T> rows = decode(at, rowsEnd);
            decoded.add(rows);
            at = rows.to > at ? rows.to : lines.after(bytes, head.rowEnd(bytes, at, to, false), to);
        }
    }

    /// The usual rows from a position on, which may be none. Positions must not go back.
    Rows<T> usualRows(int from) {
        while (!decoded.isEmpty() && decoded.getFirst().from < from) {
            decoded.removeFirst();
        }
        if (decoded.isEmpty()) {
            return decode(from, rowsEnd);
        }
        return decoded.getFirst().from == from ? decoded.removeFirst() : decode(from, decoded.getFirst().from);
    }

    private Rows<T> decode(int from, int before) {
        List<T> events = new ArrayList<>();
        return new Rows<>(
                from, head.lines().isUtf8() ? head.decoder().decodeUsual(bytes, from, before, events) : from, events);
    }
}
