package dev.hypha.sql.duckdb.internal.child;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.hypha.sql.SqlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Writes the rows of text files in one plain form for DuckDB, which would guess their formats differently from the
/// rest of Hypha: JSON Lines with all values as texts, `f` for the number of the file from 1, and `l` for the line.
final class CleanRows implements AutoCloseable {
    static final int COLUMNS_MAX = 2_000;

    private final JsonGenerator out;
    private final Map<String, SerializedString> keys = new HashMap<>();
    private int files;

    /// A column of the current file.
    record Target(String name, SerializedString key, TypeGuess guess) {}

    CleanRows(Path file) throws IOException {
        out = new JsonFactory().setRootValueSeparator("\n").createGenerator(Files.newOutputStream(file));
    }

    void beginFile() {
        files++;
    }

    /// Names that differ only in their letter case are one column.
    Target column(Path file, String name) {
        SerializedString key = keys.computeIfAbsent(
                name.toLowerCase(Locale.ROOT), _ -> new SerializedString(Integer.toString(keys.size())));
        if (keys.size() > COLUMNS_MAX) {
            throw SqlException.Kind.FILE.because(
                    file + " brings the table to more than " + COLUMNS_MAX + " columns; is it the right file?");
        }
        return new Target(name, key, new TypeGuess());
    }

    void beginRow(long line) throws IOException {
        out.writeStartObject();
        out.writeNumberField("f", files);
        out.writeNumberField("l", line);
    }

    void write(Target column, String value) throws IOException {
        out.writeFieldName(column.key);
        out.writeString(value);
    }

    void endRow() throws IOException {
        out.writeEndObject();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
