package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Function;

/// How results become lines of UTF-8.
///
/// @param extension of files in this format, with the point
/// @param header what each file begins with, including its line end
/// @param line a result without its line end
public record LineEncoder<T>(String extension, String header, Function<T, byte[]> line) {
    private static final int CHUNK = 1 << 16;

    /// Writes `toString()`, with line ends in it as `\n` and `\r`.
    public static <T> LineEncoder<T> text() {
        return new LineEncoder<>(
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
        for (T result : results) {
            lines.writeBytes(line.apply(result));
            lines.write('\n');
            if (lines.size() >= CHUNK) {
                lines.writeTo(out);
                lines.reset();
            }
        }
        lines.writeTo(out);
    }
}
