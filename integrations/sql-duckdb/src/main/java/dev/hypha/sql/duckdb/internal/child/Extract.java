package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The texts of a few columns as a Parquet file. A scan writes it in passing, so that DuckDB need not divide the rows
/// a second time. If it cannot be written, the file does not exist. Each thread of the scan has its own [Part].
///
/// The numbers of the fields are those of `parquet.thrift`. Parquet's own library needs Hadoop.
final class Extract implements AutoCloseable {
    static final int GROUP_ROWS = 120_000;
    private static final int GROUP_BYTES = 1 << 20;
    private static final byte[] MAGIC = "PAR1".getBytes(UTF_8);
    private static final int BYTE_ARRAY = 6;
    private static final int OPTIONAL = 1;
    private static final int UTF8 = 0;

    private final Path path;
    private final List<String> names;
    private final FileChannel file;
    private final AtomicLong end = new AtomicLong(MAGIC.length);
    private volatile boolean hasFailed;
    private boolean isComplete;

    /// @param names of the columns, in lower case; one that the file lacks has no values
    Extract(Path path, List<String> names) throws IOException {
        this.path = path;
        this.names = names;
        this.file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /// The rows of one range of the file.
    final class Part {
        private final List<ExtractColumn> columns =
                names.stream().map(_ -> new ExtractColumn()).toList();
        private final List<Thrift> groups = new ArrayList<>();
        private long writtenRows;

        /// The number of the current row in its group.
        int row;

        @Nullable
        ExtractColumn column(String name) {
            int place = names.indexOf(name.toLowerCase(Locale.ROOT));
            return place < 0 ? null : columns.get(place);
        }

        /// Drops the row that a buffer has cut off, and writes a group that is full.
        void endBuffer(boolean isLast) {
            int bytes = 0;
            for (ExtractColumn each : columns) {
                each.unset(row);
                bytes += each.size();
            }
            if (row > 0 && (isLast || row >= GROUP_ROWS || bytes >= GROUP_BYTES)) {
                writeGroup();
            }
        }

        private void writeGroup() {
            List<List<ByteBuffer>> pages =
                    columns.stream().map(each -> each.takePage(row)).toList();
            long length = pages.stream()
                    .flatMap(List::stream)
                    .mapToLong(ByteBuffer::remaining)
                    .sum();
            long at = end.getAndAdd(length);
            List<Thrift> chunks = new ArrayList<>();
            for (List<ByteBuffer> page : pages) {
                long start = at;
                for (ByteBuffer each : page) {
                    at = write(each, at);
                }
                chunks.add(new Thrift()
                        .i64(2, start)
                        .struct(
                                3,
                                new Thrift()
                                        .i32(1, BYTE_ARRAY)
                                        .listOfOne(2, 0)
                                        .listOfOne(3, "c" + chunks.size())
                                        .i32(4, 0)
                                        .i64(5, row)
                                        .i64(6, at - start)
                                        .i64(7, at - start)
                                        .i64(9, start)));
            }
            groups.add(new Thrift().structs(1, chunks).i64(2, length).i64(3, row));
            writtenRows += row;
            row = 0;
        }
    }

    /// Completes the file with some parts, in their order. Its columns are `c0`, `c1` and so on.
    void finish(List<Part> parts) {
        List<Thrift> schema =
                new ArrayList<>(List.of(new Thrift().text(4, "rows").i32(5, names.size())));
        for (int each = 0; each < names.size(); each++) {
            schema.add(new Thrift()
                    .i32(1, BYTE_ARRAY)
                    .i32(3, OPTIONAL)
                    .text(4, "c" + each)
                    .i32(6, UTF8));
        }
        byte[] footer = new Thrift()
                .i32(1, 1)
                .structs(2, schema)
                .i64(3, parts.stream().mapToLong(each -> each.writtenRows).sum())
                .structs(4, parts.stream().flatMap(each -> each.groups.stream()).toList())
                .bytes();
        write(ByteBuffer.wrap(MAGIC), 0);
        write(
                ByteBuffer.allocate(footer.length + Integer.BYTES + MAGIC.length)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(footer)
                        .putInt(footer.length)
                        .put(MAGIC)
                        .flip(),
                end.get());
        isComplete = !hasFailed && !names.isEmpty() && !parts.isEmpty();
    }

    private long write(ByteBuffer bytes, long at) {
        try {
            while (bytes.hasRemaining() && !hasFailed) {
                file.write(bytes, at + bytes.position());
            }
        } catch (IOException e) {
            hasFailed = true; // on a full disk, the query reads the text
        }
        return at + bytes.limit();
    }

    @Override
    public void close() throws IOException {
        file.close();
        if (!isComplete) {
            Files.delete(path);
        }
    }
}
