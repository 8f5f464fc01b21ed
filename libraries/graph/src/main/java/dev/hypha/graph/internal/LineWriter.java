package dev.hypha.graph.internal;

import dev.hypha.graph.GraphSink;
import dev.hypha.graph.ResultRow;
import java.io.BufferedWriter;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a partition as text. With numbers as ids, blanks separate the fields. Text ids may have any character, so
/// their results are CSV (RFC 4180) with a header.
public abstract class LineWriter implements GraphSink.Writer {
    private final BufferedWriter out;
    private boolean hasHeader;
    private boolean hasPublished;

    protected LineWriter(BufferedWriter out) {
        this.out = out;
    }

    @Override
    public final void write(long vertex, @Nullable Object value) throws IOException {
        out.write(Long.toString(vertex));
        if (value instanceof ResultRow row) {
            for (Object each : row.values()) {
                writeAfterBlank(each);
            }
        } else {
            writeAfterBlank(value);
        }
        out.write('\n');
    }

    private void writeAfterBlank(@Nullable Object value) throws IOException {
        out.write(' ');
        out.write(ResultLines.textOf(value));
    }

    @Override
    public final void write(String vertex, @Nullable Object value) throws IOException {
        if (!hasHeader) {
            out.write("id");
            for (String name : value instanceof ResultRow row ? row.names() : List.of("value")) {
                writeAfterComma(name);
            }
            out.write('\n');
            hasHeader = true;
        }
        out.write(quoted(vertex));
        if (value instanceof ResultRow row) {
            for (Object each : row.values()) {
                writeAfterComma(each);
            }
        } else {
            writeAfterComma(value);
        }
        out.write('\n');
    }

    private void writeAfterComma(@Nullable Object value) throws IOException {
        out.write(',');
        if (value != null) {
            String text = ResultLines.textOf(value);
            boolean isPlain = !text.isEmpty()
                    && text.chars().allMatch(each -> Character.isLetterOrDigit(each) || "._-".indexOf(each) >= 0);
            out.write(isPlain ? text : quoted(text));
        }
    }

    private static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }

    @Override
    public final void complete() throws IOException {
        out.flush();
        hasPublished = stage();
    }

    /// Stores the flushed partition, and publishes all partitions if it is the last one.
    ///
    /// @return whether it has published them
    protected abstract boolean stage() throws IOException;

    /// Whether this writer has completed the last partition, and published all.
    public final boolean hasPublished() {
        return hasPublished;
    }
}
