package dev.hypha.sql.duckdb.internal.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.sql.Column;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// Puts names and texts into statements, and shows places in them.
public final class SqlText {
    private static final int CONTEXT = 60;

    private SqlText() {}

    public static String name(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    public static String literal(Object text) {
        return "'" + text.toString().replace("'", "''") + "'";
    }

    public static String list(Collection<?> texts) {
        return texts.stream().map(SqlText::literal).collect(Collectors.joining(", ", "[", "]"));
    }

    /// Returns a list of Parquet files for `read_parquet`, which would take `*`, `?` and `[` for a pattern.
    public static String files(Collection<Path> files) {
        return list(files.stream().map(SqlText::pattern).toList());
    }

    /// Returns the pattern that matches only one file.
    static String pattern(Path file) {
        return file.toString().replaceAll("[*?\\[]", "[$0]");
    }

    /// Returns a query without rows.
    public static String empty(List<Column> columns) {
        return columns.stream()
                .map(each -> "CAST(NULL AS " + each.type() + ") AS " + name(each.name()))
                .collect(Collectors.joining(", ", "SELECT ", " WHERE false"));
    }

    /// Returns two more lines for a message: a line of the query, and a mark below a place in it.
    ///
    /// @param offset in the bytes of UTF-8, as DuckDB counts
    /// @return empty if the offset is outside the text
    public static String place(String query, long offset) {
        byte[] bytes = query.getBytes(UTF_8);
        if (offset < 0 || offset > bytes.length) {
            return "";
        }
        String before = new String(bytes, 0, (int) offset, UTF_8);
        String left = before.substring(before.lastIndexOf('\n') + 1);
        String right = query.substring(Math.min(query.length(), before.length()))
                .lines()
                .findFirst()
                .orElse("");
        String shown = "line " + (before.chars().filter(each -> each == '\n').count() + 1) + ": "
                + (left.length() > CONTEXT ? "..." + left.substring(left.length() - CONTEXT) : left);
        String rest = right.length() > CONTEXT ? right.substring(0, CONTEXT) + "..." : right;
        return "\n" + (shown + rest).replace('\t', ' ') + "\n" + " ".repeat(shown.codePointCount(0, shown.length()))
                + "^";
    }
}
