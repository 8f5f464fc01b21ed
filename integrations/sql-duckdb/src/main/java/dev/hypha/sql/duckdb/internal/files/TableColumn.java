package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.Column;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// A column of a table of files.
///
/// @param type empty if no row has a value
/// @param guessed whether the type is neither declared nor from a Parquet file
/// @param lacksOffset whether times without an offset were taken as UTC
/// @param signs the decimal sign of the text files with each separator; other files have their own
/// @param dateFormats those of [DateForm] in which text files may write its dates, beside ISO
public record TableColumn(
        String name,
        String type,
        boolean guessed,
        boolean lacksOffset,
        Map<String, String> signs,
        List<String> dateFormats) {
    private static final Pattern WHOLE = Pattern.compile("U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)");
    private static final Pattern NUMBER = Pattern.compile(WHOLE + "|FLOAT|DOUBLE|DECIMAL\\(\\d+,(\\d+)\\)");
    private static final Pattern TIME = Pattern.compile("DATE|TIMESTAMP[A-Z_ ]*");

    public TableColumn {
        signs = Objects.requireNonNullElse(signs, Map.of()); // older releases send none
        dateFormats = Objects.requireNonNullElse(dateFormats, List.of());
    }

    public TableColumn(String name, String type, boolean guessed, boolean lacksOffset, Map<String, String> signs) {
        this(name, type, guessed, lacksOffset, signs, List.of());
    }

    public TableColumn(String name, String type, boolean guessed) {
        this(name, type, guessed, false, Map.of());
    }

    TableColumn withSigns(Map<String, String> decided) {
        return new TableColumn(name, type, guessed, lacksOffset, decided, dateFormats);
    }

    String key() {
        return name.toLowerCase(Locale.ROOT);
    }

    /// The column in a query, where one without values is of texts.
    public Column column() {
        return new Column(name, type.isEmpty() ? "VARCHAR" : type);
    }

    static boolean isWhole(String type) {
        return WHOLE.matcher(type).matches();
    }

    static boolean isTime(String type) {
        return TIME.matcher(type).matches();
    }

    static boolean isNumber(String type) {
        return NUMBER.matcher(type).matches();
    }

    /// The type for the values of two columns, of which at least one was a text.

    static String common(String one, String other) {
        if (one.equals(other) || one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        } else if (isTime(one) && isTime(other)) {
            return "TIMESTAMP WITH TIME ZONE";
        } else if (!isNumber(one) || !isNumber(other)) {
            return "VARCHAR";
        } else if (isWhole(one) && isWhole(other)) {
            return (one + other).matches(".*(HUGEINT|UBIGINT).*") ? "HUGEINT" : "BIGINT";
        }
        return (one + other).matches(".*(FLOAT|DOUBLE).*")
                ? "DOUBLE"
                : "DECIMAL(38," + Math.max(scale(one), scale(other)) + ")";
    }

    private static int scale(String type) {
        return isWhole(type) ? 0 : Integer.parseInt(type.substring(type.indexOf(',') + 1, type.length() - 1));
    }
}
