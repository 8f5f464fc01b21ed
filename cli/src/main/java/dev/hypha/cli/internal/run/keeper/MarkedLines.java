package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// Finds the answers of a process among what login scripts, the JVM and the program print.
public final class MarkedLines {
    private static final int LINE_BYTES_MAX = 1 << 20;

    private MarkedLines() {}

    /// Reads up to the end of the next line with a mark, and no further.
    ///
    /// @param others gets all that comes before the mark
    /// @return the rest of that line
    /// @throws EOFException if there is none
    public static String next(InputStream in, String mark, OutputStream others) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n' || line.size() == LINE_BYTES_MAX) {
                String text = line.toString(UTF_8);
                int at = text.indexOf(mark);
                others.write((at < 0 ? text : text.substring(0, at)).getBytes(UTF_8));
                if (at >= 0) {
                    return text.substring(at + mark.length()).strip();
                }
                line.reset();
            }
        }
        line.writeTo(others);
        throw new EOFException("the output has ended");
    }
}
