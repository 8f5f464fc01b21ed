package dev.hypha.sql.duckdb.internal.child;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import dev.hypha.sql.SqlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Writes the rows of text files in one plain form for DuckDB, which would guess their formats differently from the
final class CleanRows implements AutoCloseable {

    private final JsonGenerator out;
    private final Map<String, String> keys = new HashMap<>();
    private int files;
    private long rowBytes;

    CleanRows(Path file) throws IOException {
        out = new JsonFactory().setRootValueSeparator("\n").createGenerator(Files.newOutputStream(file));
    }

    void beginFile() {
        files++;
    }

    /// Names that differ only in their letter case are one column.
    TextFile.Field column(TextFile file, String name) {
        String key = keys.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> Integer.toString(keys.size()));
        if (keys.size() > TextFile.COLUMNS_MAX) {
            throw SqlException.Kind.FILE.because(file.path + " brings the table to more than " + TextFile.COLUMNS_MAX
                    + " columns; is it the right file?");
        }
        return file.add(key, name);
    }

    /// @param token empty in CSV
    record Cell(TextFile.Field field, String value, Optional<JsonToken> token) {}

    /// Writes a whole row, and lets it count for the types.
    void write(long line, List<Cell> cells) throws IOException {
        out.writeStartObject();
        out.writeNumberField("f", files);
        out.writeNumberField("l", line);
        long characters = 0;
        for (Cell each : cells) {
            if (each.token.isPresent()) {
                each.field.guess().addJson(each.token.get(), each.value, line);
            } else {
                each.field.guess().addField(each.value, line);
            }
            out.writeStringField(each.field.key(), each.value);
            characters += each.value.length() + 2;
        }
        out.writeEndObject();
        rowBytes = Math.max(rowBytes, 6 * characters); // the longest escape
    }

    long rowBytes() {
        return rowBytes;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
