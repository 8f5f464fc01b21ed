package corpus;

import dev.hypha.compatibility.CorpusRunner;
import dev.hypha.compatibility.SharedEngine;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.SqlValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// SQL over local files.
public final class Queries {
    /// The types come with each row, so that one query is enough.
    private static final String ALL =
            "select *, concat_ws(' ', unpack(typeof(columns(*)))) as types from t order by all";

    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]|^\\s|\\s$|^$|^0[0-9]");

    /// The many tables share one engine, where each command would start its own.
    private static Sql shared;

    /// Gives what `hypha sql -o csv` prints.
    public static Object tables(Path folder, Path file) throws InterruptedException {
        shared = shared == null ? Sql.startEngine().local() : shared;
        try {
            SqlResult result = shared.with(FileTable.of("t", file)).query(ALL);
            result.report().notes().forEach(System.out::println);
            StringJoiner lines = new StringJoiner("\n");
            lines.add(line(result.columns().stream().map(Column::name).toList()));
            result.rows().forEach(row -> lines.add(line(row)));
            return lines;
        } catch (SqlException e) {
            return "exit 1 " + e.getMessage().split(" ", 2)[0];
        }
    }

    private static String line(List<?> values) {
        return values.stream().map(Queries::field).collect(Collectors.joining(","));
    }

    private static String field(Object value) {
        String text = value == null ? "" : SqlValues.text(value);
        text = value instanceof String && text.matches("(?s)\\s*[-=+@].*") ? "'" + text : text;
        return value instanceof String && NEEDS_QUOTES.matcher(text).find()
                ? '"' + text.replace("\"", "\"\"") + '"'
                : text;
    }

    public static Object folders(Path folder, Path files) throws Exception {
        return SharedEngine.serve(() -> query(files, ALL));
    }

    public static Object logs(Path folder, Path file) throws Exception {
        return SharedEngine.serve(() -> query(file, ALL));
    }

    /// Here the command starts and ends an engine for each case. A shared one would read their table only once.
    public static Object queries(Path folder, Path file) throws IOException, ReflectiveOperationException {
        return query(Path.of("corpus/inputs/tables/clean.csv"), Files.readString(file));
    }

    private static String query(Path table, String query) throws ReflectiveOperationException {
        return CorpusRunner.hypha("sql", "--file", "t=" + table, "-o", "csv", query);
    }
}
