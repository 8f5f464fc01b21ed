package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;

/// How results become lines of UTF-8.
///
/// @param extension of files in this format, with the point
/// @param header what each file begins with, including its line end
public record LineEncoder<T>(String extension, String header, Piece<T> piece) {
    private static final int CHUNK = 1 << 16;
    private static final String GZIP = ".gz";

    /// Writes the next results as whole lines, until there are no more or the lines have about a size.
    @FunctionalInterface
    public interface Piece<T> {
        void write(Iterator<T> results, ByteArrayOutputStream lines, int size) throws IOException;
    }

    /// Encodes each result by itself.
    ///
    /// @param line a result without its line end
    static <T> LineEncoder<T> ofEach(String extension, String header, Function<T, byte[]> line) {
        return new LineEncoder<>(extension, header, (results, lines, size) -> {
            while (lines.size() < size && results.hasNext()) {
                lines.writeBytes(line.apply(results.next()));
                lines.write('\n');
            }
        });
    }

    /// Writes `toString()`, with line ends in it as `\n` and `\r`.
    public static <T> LineEncoder<T> text() {
        return ofEach(
                ".txt",
                "",
                result -> result.toString()
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .getBytes(UTF_8));
    }

    /// Writes results in pieces of whole lines.
    public void write(Iterable<T> results, OutputStream out) throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (Iterator<T> rest = results.iterator(); rest.hasNext(); lines.reset()) {
            piece.write(rest, lines, CHUNK);
            lines.writeTo(out);
        }
    }

    /// The same lines in files that are compressed.
    public LineEncoder<T> gzipped() {
        return new LineEncoder<>(extension + GZIP, header, piece);
    }

    /// Writes the header, and then results. It leaves the stream open.
    void writeFile(Iterable<T> results, OutputStream out) throws IOException {
        OutputStream kept = new BufferedOutputStream(out) {
            @Override
            public void close() throws IOException {
                flush();
            }
        };
        try (OutputStream file = extension.endsWith(GZIP) ? new GZIPOutputStream(kept, CHUNK) : kept) {
            file.write(header.getBytes(UTF_8));
            write(results, file);
        }
    }
}
