package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.internal.Values;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The messages between a process and its child, over the child's standard input and output. Each is a length, and a
/// list of [Values] whose first one is the name of a [Kind].
public final class Frames {
    /// The most that a row, and so a frame, may take.
    public static final int BYTES_MAX = 64 << 20;

    /// Requests, and then the replies. Each request but `RESET` ends with `DONE` or `ERROR`.
    public enum Kind {
        /// A statement, its parameters, and the most rows to return.
        RUN,
        /// A table, and rows with their numbers to append to it.
        APPEND,
        /// Text files, their options, declared names of columns, and the file for their clean rows.
        CLEAN,
        /// The same for one file, with the path of its bytes as the last part. It has no rows unless the file is
        /// plain.
        SCAN,
        /// Replaces the database by a new one.
        RESET,
        /// The names and the types of a result.
        COLUMNS,
        /// Rows, one after the other.
        ROWS,
        /// The percentage that is done.
        PROGRESS,
        /// Whether rows were left out.
        DONE,
        /// The name of a `SqlException.Kind`, the message, and the offset in the statement's UTF-8, or -1.
        ERROR
    }

    private Frames() {}

    /// Writes a frame, and flushes the stream.
    public static void write(OutputStream out, Kind kind, List<? extends @Nullable Object> parts) throws IOException {
        List<@Nullable Object> all = new ArrayList<>(List.of(kind.name()));
        all.addAll(parts);
        byte[] bytes = Values.bytesOf(all);
        out.write(ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array());
        out.flush();
    }

    /// A frame that was read.
    public record Frame(Kind kind, List<@Nullable Object> parts) {
        public String text(int part) {
            return (String) Objects.requireNonNull(parts.get(part));
        }

        public long number(int part) {
            return (Long) Objects.requireNonNull(parts.get(part));
        }

        public byte[] bytes(int part) {
            return (byte[]) Objects.requireNonNull(parts.get(part));
        }

        public List<@Nullable Object> list(int part) {
            return new ArrayList<>((List<?>) Objects.requireNonNull(parts.get(part)));
        }

        public List<String> texts(int part) {
            return list(part).stream().map(String::valueOf).toList();
        }
    }

    /// Waits for the next frame.
    ///
    /// @throws EOFException if the other process has ended
    public static Frame read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > BYTES_MAX + (1 << 20)) {
            throw new IOException("a frame claims " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        List<@Nullable Object> all = Values.readList(ByteBuffer.wrap(bytes));
        return new Frame(Kind.valueOf(String.valueOf(all.getFirst())), all.subList(1, all.size()));
    }
}
