package dev.hypha.graph.internal.edges;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.graph.GraphSource.EdgeConsumer;
import dev.hypha.text.Quotes;
import dev.hypha.text.TextException;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextRows;
import dev.hypha.text.TextStart;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads one range of a file whose rows are two whole numbers of mere digits. Only such rows mean the same whatever
/// stands above them.
final class PairRanges {
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    private PairRanges() {}

    /// Returns false if the file or the range has anything else. Some edges may have been passed on by then.
    static boolean scan(EdgeReader reader, int range, int ranges, EdgeConsumer consumer) throws IOException {
        Path path = reader.source().edges();
        TextFormat format = reader.source().format().text();
        try (FileChannel file = FileChannel.open(path)) {
            Optional<EdgeReader.FirstPair> top = reader.firstPair();
            TextStart start = TextStart.of(path, new Range(file, 0, file.size()).readNBytes(16), format);
            if (top.isEmpty() || !start.encoding().equals(UTF_8)) {
                return false;
            }
            long first = lineStart(file, start.offset(), top.get().line() - 1);
            long length = file.size() - first;
            try (TextRows rows = TextRows.of(
                    path,
                    new TextFormat(
                            Optional.empty(),
                            Optional.of(top.get().separator()),
                            Optional.of(false),
                            0,
                            Optional.empty(),
                            format.numbers()),
                    Quotes.DOUBLED,
                    new Range(
                            file,
                            range == 0 ? first : lineStart(file, first + length * range / ranges, 1),
                            lineStart(file, first + length * (range + 1) / ranges, 1)))) {
                return scan(rows, consumer);
            }
        } catch (TextException e) {
            return false; // the reader of the whole file knows the line
        }
    }

    private static boolean scan(TextRows rows, EdgeConsumer consumer) throws IOException {
        long[] ends = new long[EdgeReader.PAIRED_ENDS];
        while (rows.next()) {
            if (rows.size() != 2
                    || !DIGITS.matcher(rows.text(0)).matches()
                    || !DIGITS.matcher(rows.text(1)).matches()) {
                return false;
            }
            consumer.edge(rows.wholeNumber(0), rows.wholeNumber(1), 1);
            EdgeReader.scanPairs(rows, ends, consumer);
        }
        return true;
    }

    /// The offset behind some line ends.
    private static long lineStart(FileChannel file, long from, long lineEnds) throws IOException {
        InputStream in = new BufferedInputStream(new Range(file, from, file.size()));
        long at = from;
        int last = 0;
        for (long left = lineEnds; left > 0 && last >= 0; at += last >= 0 ? 1 : 0) {
            int next = in.read();
            left -= next == '\r' || (next == '\n' && last != '\r') ? 1 : 0;
            last = next;
        }
        return at;
    }

    private static final class Range extends InputStream {
        private final FileChannel file;
        private final long end;
        private long at;

        Range(FileChannel file, long from, long to) {
            this.file = file;
            this.at = from;
            this.end = to;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = at >= end ? -1 : file.read(ByteBuffer.wrap(bytes, from, (int) Math.min(length, end - at)), at);
            at += Math.max(0, count);
            return count;
        }
    }
}
