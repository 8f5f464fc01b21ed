package dev.hypha.stream.internal.files;

import dev.hypha.stream.Broken;
import dev.hypha.stream.Columns;
import dev.hypha.stream.StreamException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Divides a [Chunk] into rows, and decodes up to one batch of them. Used once.
final class ChunkRows<T> {
    private static final int CHUNK_MIN = 1 << 14;
    private static final int CHUNK_MAX = 3 << 17;

    /// What may follow the bytes of a chunk.
    enum Rest {
        /// Further bytes.
        MORE,
        /// Nothing now, but the file may grow.
        OPEN,
        /// Nothing, so the last line needs no line end.
        NONE
    }

    /// Names the line at an offset.
    interface Origins {
        String of(long offset) throws IOException;
    }

    /// Prepares the decoder for a row; see [RowsAbove].
    interface Recall {
        void before(byte[] bytes, int from, int to) throws IOException;
    }

    /// Where the rows go.
    record Target<T>(
            Consumer<List<T>> events, Consumer<Broken> broken, Origins origins, Warnings warnings, Recall recall) {
        static <T> Target<T> none() {
            return new Target<>(_ -> {}, _ -> {}, _ -> "a line above", new Warnings(_ -> {}, () -> 0), (_, _, _) -> {});
        }
    }

    private final Chunk<T> chunk;
    private final Head<T> head;
    private final Target<T> target;
    private final int first;

    /// The position behind what has been read.
    int at;

    int rows;

    /// Whether that is within a line whose rest is passed over.
    boolean isInLongLine;

    ChunkRows(Chunk<T> chunk, int from, boolean isInLongLine, Target<T> target) {
        this.chunk = chunk;
        this.head = chunk.head;
        this.target = target;
        this.first = from;
        this.at = from;
        this.isInLongLine = isInLongLine;
    }

    void read(Rest rest) throws IOException {
        byte[] bytes = chunk.bytes;
        int to = bytes.length;
        Lines lines = head.lines();
        if (isInLongLine) {
            int end = lines.end(bytes, at, to);
            isInLongLine = end == to;
            at = isInLongLine ? to - (to - at) % lines.width : end + lines.width;
        }
        for (at = lines.begin(bytes, at, to); at < chunk.rowsEnd && rows < Columns.ROWS && !isInLongLine; ) {
            Chunk.Rows<T> usual = chunk.usualRows(at);
            if (usual.to() > at) {
                target.events.accept(usual.events());
                rows += usual.events().size();
                at = lines.begin(bytes, usual.to(), to);
                continue;
            }
            boolean isFull = to - at >= Lines.LENGTH_MAX;
            int end = head.rowEnd(bytes, at, to, rest == Rest.NONE || isFull);
            if (end == to && isFull) {
                broken(Lines.TOO_LONG, at + Lines.SAMPLE);
                isInLongLine = true;
            } else if (end < to
                    || rest == Rest.NONE
                    || (rest == Rest.OPEN && head.decoder().isWhole(lines.lenient(bytes, at, to)))) {
                decode(end);
            } else {
                break;
            }
            at = lines.after(bytes, end, to);
            rows++;
        }
    }

    private void decode(int end) throws IOException {
        target.recall.before(chunk.bytes, at, end);
        Optional<T> event = Optional.empty();
        try {
            event = head.lines().decode(chunk.bytes, at, end, head.decoder());
        } catch (IllegalArgumentException e) {
            broken(String.valueOf(e.getMessage()), end);
        } catch (LineDecoder.RestUnreadable e) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    origin() + " cannot be read: " + e.getMessage() + ", and resume the job");
        }
        Optional<String> doubt = event.flatMap(_ -> head.decoder().doubt());
        if (doubt.isPresent()) {
            target.warnings.warn(origin() + " " + doubt.get());
        }
        event.map(List::of).ifPresent(target.events);
    }

    private void broken(String reason, int end) throws IOException {
        target.broken.accept(Broken.of(origin(), reason, Arrays.copyOfRange(chunk.bytes, at, end)));
    }

    private String origin() throws IOException {
        return target.origins.of(chunk.base + at);
    }

    /// How many bytes probably have the rows of the next batch. It is rounded, so that [ChunkBuffers] fit again.
    int nextLength(int unlessKnown) {
        return rows == 0
                ? unlessKnown
                : Math.clamp((at - first) * (Columns.ROWS + 64L) / rows + CHUNK_MIN - 1, CHUNK_MIN, CHUNK_MAX)
                        & -CHUNK_MIN;
    }
}
