package dev.hypha.cli.internal.sql;

import dev.hypha.sql.Column;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.SqlValues;
import dev.hypha.text.internal.Formulas;
import java.io.PrintWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Prints a result as CSV. NULL is an empty field, and an empty text is `""`.
final class CsvWriter implements ResultWriter {

    /// Texts that a reader would divide, strip, or take for NULL. Digits with a zero in front are quoted as a hint.
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]|^\\s|\\s$|^$|^0[0-9]");

    private final PrintWriter out;
    private final boolean escapesFormulas;
    private long rows;

    CsvWriter(PrintWriter out, boolean escapesFormulas) {
        this.out = out;
        this.escapesFormulas = escapesFormulas;
    }

    @Override
    public void begin(List<Column> columns) {
        accept(columns.stream().<@Nullable Object>map(Column::name).toList());
    }

    @Override
    public void accept(List<@Nullable Object> values) {
        out.print(values.stream().map(this::field).collect(Collectors.joining(",", "", "\n")));
        Unread.check(out, ++rows);
    }

    private String field(@Nullable Object value) {
        if (value == null || value instanceof Number) {
            return value == null ? "" : SqlValues.text(value);
        }
        String text = SqlValues.text(value);
        String safe = escapesFormulas ? Formulas.escaped(text) : text;
        return NEEDS_QUOTES.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }

    @Override
    public void end(SqlReport report, boolean explained) {}
}
