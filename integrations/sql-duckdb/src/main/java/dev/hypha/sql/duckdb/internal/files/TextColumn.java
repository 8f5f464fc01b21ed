package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One column in all text files of a table, and how its texts become values.
///
/// @param parts one for each file that has it
record TextColumn(List<FileColumn> parts) {
    /// Groups columns by their names in lower case.
    static Map<String, TextColumn> byName(Stream<FileColumn> columns) {
        Map<String, TextColumn> all = new LinkedHashMap<>();
        columns.forEach(each -> all.computeIfAbsent(
                        each.name().toLowerCase(Locale.ROOT), _ -> new TextColumn(new ArrayList<>()))
                .parts
                .add(each));
        return all;
    }

    static TableColumn describe(FileColumn column, FileTable table) {
        return table.columns().stream()
                .filter(declared -> declared.name().equalsIgnoreCase(column.name()))
                .map(declared -> new TableColumn(column.name(), declared.type(), false))
                .findAny()
                .orElseGet(() -> new TableColumn(
                        column.name(), column.type(), true, column.lacksOffset() && column.is(Kind.TIME)));
    }

    /// Warns of numbers that could be read in another way.
    Optional<String> doubt() {
        return parts.stream()
                .filter(each -> !each.doubt().isEmpty())
                .findFirst()
                .map(each -> "the column " + each.name() + " of " + each.file() + " " + each.doubt());
    }

    /// Warns of a column that a user would take for numbers or dates, but that sorts and compares as texts.
    Optional<String> whyText(FileTable table) {
        return parts.stream()
                .filter(each ->
                        !each.oddValue().isEmpty() && describe(each, table).guessed())
                .findFirst()
                .map(each -> "the column " + each.name() + " compares as text, because in " + each.file() + " "
                        + each.oddValue() + "; declare its type, or varchar if that is meant");
    }

    /// Returns the expression for its values. One that does not fit the type ends the query with its file and line.
    String as(String type) {
        String text = SqlText.name(parts.getFirst().name().toLowerCase(Locale.ROOT));
        if (type.equals("VARCHAR")) {
            return text;
        }
        boolean isNumber = TableColumn.isNumber(type);
        String plain = isNumber
                        && !parts.stream()
                                .allMatch(each -> each.is(Kind.HUGE) || (each.isBare() && each.is(Kind.NUMBER)))
                ? bySign("replace(" + text + ", ',', '')", "replace(replace(" + text + ", '.', ''), ',', '.')")
                : text;
        if (parts.stream().allMatch(each -> each.fits(type))) {
            return "CAST(nullif(" + plain + ", '') AS " + type + ")";
        }
        String value = "TRY_CAST(" + plain + " AS " + type + ")";
        String fits = value + " IS NOT NULL";
        if (isNumber) { // a cast would read 1,5 as 15, and round 1.5 to a whole number
            String bare = "regexp_replace(" + text + ", '^\\+?(-?)0*([0-9])', '\\1\\2')";
            fits += " AND regexp_full_match(" + bare + ", "
                    + bySign(SqlText.literal(FileColumn.WITH_POINT), SqlText.literal(FileColumn.WITH_COMMA)) + ")"
                    + (TableColumn.isWhole(type) ? " AND regexp_full_match(" + plain + ", '[-+]?[0-9]+(\\.0*)?')" : "");
        }
        boolean isTime = type.equals("DATE") || type.startsWith("TIMESTAMP");
        if (isTime) { // a cast would read 14/03/26 as the year 14
            fits += " AND NOT regexp_matches(" + text + ", '^\\s*[0-9]{1,2}[^0-9]')";
        }
        String complaint =
                "concat('" + SqlException.Kind.FILE.code() + " ', coalesce('line ' || " + TextSource.LINE
                        + ", 'a line'), ' of ', " + TextSource.FILE
                        + ", "
                        + SqlText.literal(" cannot be read: the column "
                                + parts.getFirst().name() + " has '") + ", left(" + text + ", 80), "
                        + SqlText.literal("', which is no " + type + "; correct it, set the option '"
                                + (isTime ? "time-pattern" : "null") + "', or declare another type")
                        + ")";
        return "CASE WHEN nullif(" + text + ", '') IS NULL THEN NULL WHEN " + fits + " THEN " + value + " ELSE error("
                + complaint + ") END";
    }

    private String bySign(String withPoint, String withComma) {
        List<String> files = parts.stream()
                .filter(FileColumn::decimalComma)
                .map(FileColumn::file)
                .toList();
        if (files.isEmpty() || files.size() == parts.size()) {
            return files.isEmpty() ? withPoint : withComma;
        }
        return "CASE WHEN " + TextSource.FILE + " IN " + SqlText.list(files) + " THEN " + withComma + " ELSE "
                + withPoint + " END";
    }
}
