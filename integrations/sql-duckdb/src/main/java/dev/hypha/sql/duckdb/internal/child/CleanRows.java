package dev.hypha.sql.duckdb.internal.child;

import com.fasterxml.jackson.core.JsonToken;
import dev.hypha.sql.SqlException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes the rows of text files in one plain form for DuckDB, which would guess their formats differently from the
/// rest of Hypha: CSV with the number of the file from 1, the line, and the values in quotes, at the places of their
/// keys.
final class CleanRows implements AutoCloseable {

    private final Writer out;
    private final StringBuilder row = new StringBuilder();
    private final @Nullable String[] values = new @Nullable String[TextFile.COLUMNS_MAX];
    private final Map<String, String> keys = new HashMap<>();
    private int files;
    private long rowBytes;

    CleanRows(Path file) throws IOException {
        out = Files.newBufferedWriter(file);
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
        int width = 0;
        for (Cell each : cells) {
            if (each.token.isPresent()) {
                each.field.guess().addJson(each.token.get(), each.value, line);
            } else {
                each.field.guess().addField(each.value, line);
            }
            int place = Integer.parseInt(each.field.key());
            values[place] = each.value;
            width = Math.max(width, place + 1);
        }
        row.setLength(0);
        row.append(files).append(',').append(line);
        for (int place = 0; place < width; place++) {
            @Nullable String value = values[place];
            row.append(',');
            if (value != null) {
                row.append('"').append(value.replace("\"", "\"\"")).append('"');
            }
            values[place] = null;
        }
        out.append(row.append('\n'));
        rowBytes = Math.max(rowBytes, 3L * row.length());
    }

    int width() {
        return keys.size();
    }

    long rowBytes() {
        return rowBytes;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
