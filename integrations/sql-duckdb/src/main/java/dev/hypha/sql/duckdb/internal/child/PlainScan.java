package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Finds the types in a range of a file, and checks that it is plain: that DuckDB divides it as Hypha's readers would.
/// Not thread safe.
abstract class PlainScan {
    /// Also the longest row of a plain file.
    static final int BUFFER_BYTES = 1 << 18;

    static final int NOT_PLAIN = -1;

    /// The row goes on beyond the buffer.
    static final int MORE = -2;

    private static final int THREADS_MAX = 8;

    final byte[] bytes = new byte[BUFFER_BYTES + Bytes.PADDING];

    /// Behind the last line end in the buffer.
    int limit;

    /// The lines of the range before the current row.
    long lines;

    /// Whether the last line end in the buffer is not in the file.
    boolean lacksLineEnd;

    final Extract.Part extracted;
    private final boolean hasReturns;
    private boolean isLastBuffer;

    PlainScan(boolean hasReturns, Extract extract) {
        this.extracted = extract.new Part();
        this.hasReturns = hasReturns;
    }

    /// Reads the row at a position, and returns where the next begins.
    abstract int row(int from) throws IOException;

    /// Called before the buffer changes.
    void endBuffer() {}

    /// Scans a file on all processors.
    ///
    /// @return the ranges in their order; none if the file is not plain
    static <S extends PlainScan> List<S> of(Path path, boolean hasHeader, Extract extract, Supplier<S> scans)
            throws IOException {
        List<S> ranges = ranges(path, hasHeader, scans);
        extract.finish(ranges.stream().map(each -> each.extracted).toList());
        return ranges;
    }

    private static <S extends PlainScan> List<S> ranges(Path path, boolean hasHeader, Supplier<S> scans)
            throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            long start = hasHeader ? nextLine(file, 0) : 0;
            int threads = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, THREADS_MAX);
            long[] bounds = new long[threads + 1];
            for (int each = 0; each <= threads; each++) {
                bounds[each] = each == 0 ? start : nextLine(file, start + (file.size() - start) * each / threads);
            }
            // Each thread creates its own scan, so that their counters share no cache line.
            List<S> all = IntStream.range(0, threads)
                    .parallel()
                    .mapToObj(each ->
                            Optional.of(scans.get()).filter(scan -> scan.read(file, bounds[each], bounds[each + 1])))
                    .flatMap(Optional::stream)
                    .toList();
            if (all.size() == threads) {
                return all;
            }
            // A range may have begun within quotes.
            S whole = scans.get();
            return whole.read(file, start, file.size()) ? List.of(whole) : List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static long nextLine(FileChannel file, long from) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 12);
        for (long at = from; file.read(buffer.clear(), at) > 0; at += buffer.position()) {
            for (int each = 0; each < buffer.position(); each++) {
                if (buffer.get(each) == '\n') {
                    return at + each + 1;
                }
            }
        }
        return file.size();
    }

    final boolean read(FileChannel file, long from, long to) {
        CharsetDecoder utf8 = UTF_8.newDecoder();
        CharBuffer decoded = CharBuffer.allocate(BUFFER_BYTES + 1);
        try {
            for (long position = from; position < to; ) {
                limit = Math.max(
                        0, file.read(ByteBuffer.wrap(bytes, 0, (int) Math.min(BUFFER_BYTES, to - position)), position));
                isLastBuffer = position + limit == file.size();
                lacksLineEnd = position + limit == to && bytes[limit - 1] != '\n';
                if (lacksLineEnd) {
                    bytes[limit++] = '\n';
                }
                while (limit > 0 && bytes[limit - 1] != '\n') {
                    limit--;
                }
                int done = !Bytes.isAscii(bytes, limit)
                                && utf8.reset()
                                        .decode(ByteBuffer.wrap(bytes, 0, limit), decoded.clear(), true)
                                        .isError()
                        ? NOT_PLAIN
                        : rows();
                if (done <= 0) {
                    return false;
                }
                endBuffer();
                position += done;
                extracted.endBuffer(position >= to);
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int rows() throws IOException {
        int at = 0;
        while (at < limit) {
            int next = row(at);
            if (next < 0) {
                return next == MORE ? at : NOT_PLAIN;
            }
            at = next;
            lines++;
        }
        return at;
    }

    final String text(int from, int to) {
        return new String(bytes, from, to - from, UTF_8);
    }

    final boolean has(int from, byte[] word) {
        return from + word.length <= limit && Arrays.equals(bytes, from, from + word.length, word, 0, word.length);
    }

    /// See [FileContent#rowBytes].
    static long rowBytes(Path file, long lines) throws IOException {
        return 6 * Files.size(file) / Math.max(1, lines);
    }

    final int afterLineEnd(int at) {
        if (lacksLineEnd && at + 2 >= limit) {
            return at + 1 == limit ? limit : NOT_PLAIN;
        }
        int end = hasReturns && bytes[at] == '\r' ? at + 1 : at;
        return bytes[end] == '\n' && (end > at) == hasReturns ? end + 1 : NOT_PLAIN;
    }

    /// DuckDB loses its place if empty lines meet the end of a buffer, so only the last line may be empty.
    final int emptyLine(int at) {
        return isLastBuffer && afterLineEnd(at) == limit && !hasReturns ? limit : NOT_PLAIN;
    }
}
