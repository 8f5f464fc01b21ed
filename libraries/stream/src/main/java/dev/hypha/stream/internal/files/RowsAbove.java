package dev.hypha.stream.internal.files;

import java.io.IOException;

/// The rows of a file that were read before a recovery. They decide whether `1.200` is a thousand, so the decoder
/// sees them again when it first meets such a number, as far as it needs them. Not thread safe.
final class RowsAbove<T> {
    private static final int CHUNK = 1 << 16;

    private final Head<T> head;
    private final long end;
    private long offset;
    private boolean isInLongLine;

    /// @param end the offset at which reading goes on
    RowsAbove(Head<T> head, long end) {
        this.head = head;
        this.end = end;
        this.offset = head.start();
    }

    /// Lets the decoder learn what it needs for the row between two positions.
    void recall(OpenFile file, byte[] bytes, int from, int to) throws IOException {
        int length = CHUNK;
        while (offset < end && head.decoder().needsRowsAbove(head.lines().lenient(bytes, from, to))) {
            long until = Math.min(end, offset + length);
            Chunk<T> chunk = new Chunk<>(file, head, offset, until, until);
            if (chunk.base + chunk.bytes.length < until) {
                return; // the file has just been truncated, which its reader finds next
            }
            ChunkRows<T> rows =
                    new ChunkRows<>(chunk, (int) (offset - chunk.base), isInLongLine, ChunkRows.Target.none());
            rows.read(until == end ? ChunkRows.Rest.NONE : ChunkRows.Rest.MORE);
            length = rows.nextLength(Math.min(2 * length, 2 * Lines.LENGTH_MAX));
            offset = until == end && rows.rows == 0 ? end : chunk.base + rows.at;
            isInLongLine = rows.isInLongLine;
        }
    }
}
