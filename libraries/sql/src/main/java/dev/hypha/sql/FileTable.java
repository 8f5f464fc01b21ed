package dev.hypha.sql;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Files of one machine as a table: Parquet, CSV or JSON Lines, as their first bytes show.
///
/// @param name the table's name in lower case: a letter, then letters, digits and `_`
/// @param path a file, a folder with its subfolders, or a pattern such as `/data/sales-*.csv`. In a folder, names that
///     begin with `.` or `_` are left out
/// @param columns the types of columns of text files, by name. Other types are guessed. A file without a header gets
///     these names, in their order
/// @param options how text files are read: the options of `dev.hypha.text.TextFormat`, and those of `docs/sql.md`
public record FileTable(String name, String path, List<Column> columns, Map<String, String> options) {
    private static final Pattern NAME = Pattern.compile("\\p{L}[\\p{L}0-9_]{0,62}");
    private static final String TYPES =
            "varchar, bigint, double, decimal(12,2), boolean, date, timestamptz, time, uuid or json";
    private static final Pattern TYPE = Pattern.compile(
            "VARCHAR|TEXT|BIGINT|INT|INTEGER|HUGEINT|DOUBLE|BOOLEAN|DATE|TIME|TIMESTAMP|TIMESTAMPTZ|UUID|JSON"
                    + "|DECIMAL\\(([1-9]|[12][0-9]|3[0-8]),[0-9]{1,2}\\)");
    private static final Pattern DECLARED =
            Pattern.compile("\\s*\"?([^,]+?)\"?\\s+(\\w+(?:\\s*\\([\\d\\s,]*\\))?)\\s*(?:,|$)");
    private static final Pattern OPTION =
            Pattern.compile("[\\s,;]*([\\w-]+)\\s*[=:]\\s*('[^']+'|\"[^\"]+\"|[^\\s,;]+|\\S)[\\s,;]*");

    /// Checks all parts.
    ///
    /// @throws IllegalArgumentException with the wrong part, and what is allowed
    public FileTable {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the name of a table begins with a letter, and has up to 63 letters, digits and _, was '" + name
                            + "'");
        } else if (path.isBlank()) {
            throw new IllegalArgumentException("the table " + name + " needs the path of a file or a folder");
        }
        if (ObjectPath.is(path)) {
            try {
                var _ = ObjectPath.parse(path);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("the path of the table " + name + " " + e.getMessage(), e);
            }
        }
        name = name.toLowerCase(Locale.ROOT);
        columns = columns.stream().map(FileTable::checked).toList();
        options = Map.copyOf(options);
        var _ = TextOptions.of(options);
    }

    /// Returns a table whose format and types are determined from its files.
    public static FileTable of(String name, Path path) {
        return new FileTable(name, path.toString(), List.of(), Map.of());
    }

    /// Returns a table of objects, such as `s3://bucket/sales`. It needs the artifact `storage-s3`.
    public static FileTable inBucket(String name, String path) {
        return new FileTable(name, path, List.of(), Map.of());
    }

    /// Returns this table with declared columns.
    ///
    /// @param declared such as `zip varchar, amount decimal(12,2)`
    public FileTable withColumns(String declared) {
        List<Column> all = new ArrayList<>();
        parse(
                DECLARED,
                declared,
                "columns look like 'zip varchar, amount decimal(12,2)'",
                (column, type) -> all.add(new Column(column, type)));
        return new FileTable(name, path, all, options);
    }

    /// Returns this table with options for its text files.
    ///
    /// @param given such as `separator=semicolon encoding=windows-1252`
    public FileTable withOptions(String given) {
        Map<String, String> all = new HashMap<>();
        parse(
                OPTION,
                given,
                "options look like 'separator=semicolon encoding=windows-1252'",
                (option, value) ->
                        all.put(option.toLowerCase(Locale.ROOT), value.replaceFirst("^(['\"])(.+)\\1$", "$2")));
        return new FileTable(name, path, columns, all);
    }

    /// The options as a format.
    public TextFormat format() {
        return TextOptions.of(options).format();
    }

    private static void parse(Pattern pair, String text, String rule, BiConsumer<String, String> receiver) {
        Matcher matcher = pair.matcher(text.strip());
        for (int at = 0; at < text.strip().length(); at = matcher.end()) {
            if (!matcher.region(at, text.strip().length()).lookingAt()) {
                throw new IllegalArgumentException(rule + ", was '" + text + "'");
            }
            receiver.accept(matcher.group(1), matcher.group(2));
        }
    }

    private static Column checked(Column column) {
        String type = column.type().replaceAll("\\s", "").toUpperCase(Locale.ROOT);
        if (!TYPE.matcher(type).matches()) {
            throw new IllegalArgumentException(
                    "the type of the column '" + column.name() + "' is " + TYPES + ", was '" + column.type() + "'");
        }
        return new Column(
                column.name(),
                switch (type) {
                    case "TEXT" -> "VARCHAR";
                    case "INT" -> "INTEGER";
                    case "TIMESTAMPTZ" -> "TIMESTAMP WITH TIME ZONE";
                    default -> type;
                });
    }
}
