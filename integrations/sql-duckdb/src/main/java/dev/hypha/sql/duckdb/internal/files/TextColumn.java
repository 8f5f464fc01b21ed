package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One column in all text files of a table, and how its texts become values.
///
/// @param parts one for each file that has it
record TextColumn(List<FileColumn> parts) {
    /// Groups columns by their names in lower case.
    static Map<String, TextColumn> byName(Stream<FileColumn> columns) {
        Map<String, TextColumn> all = new LinkedHashMap<>();
        columns.forEach(each -> all.computeIfAbsent(each.lowerName(), _ -> new TextColumn(new ArrayList<>()))
                .parts
                .add(each));
        return all;
    }

    /// Whether no value can fail to become one of a type.
    boolean converts(String type) {
        return parts.stream().allMatch(each -> each.converts(type));
    }

    /// Returns the expression for its values. One that does not fit the type ends the query with its file and line.
    ///
    /// It calls `error` only if it must. DuckDB takes that function for volatile, and then stores the cross product
    /// of the tables that a correlated subquery refers to, instead of joining them. A failing cast is no
    /// substitute, because DuckDB may move it before the condition that leaves a bad row out.
    ///
    /// @param dateFormats see [TableColumn#dateFormats]
    String as(String type, List<String> dateFormats) {
        if (type.equals("VARCHAR")) {
            return text();
        }
        if (converts(type)) {
            return "CAST(nullif(" + normalized(type) + ", '') AS " + type + ")";
        }
        if (dateFormats.isEmpty()) {
            return checked(
                    type,
                    fits(type),
                    "set the option '" + (TableColumn.isTime(type) ? "time-pattern" : "null")
                            + "', or declare another type");
        }
        // A cast would also read `infinity` and `epoch`.
        String isIso = "(" + fits(type) + ") AND coalesce(regexp_matches(" + text() + ", '^$|^[0-9]{4}-'), true)";
        return "coalesce(" + DateForm.reading(text(), dateFormats, type) + ", "
                + checked(
                        type,
                        isIso,
                        "name it in the option 'null', or declare the column and set the option 'time-pattern'")
                + ")";
    }

    private String checked(String type, String condition, String remedies) {
        String complaint =
                "concat('" + SqlException.Kind.FILE.code() + " line ', " + TextSource.LINE + ", ' of ', "
                        + TextSource.FILE + ", "
                        + SqlText.literal(" cannot be read: the column "
                                + parts.getFirst().name() + " has '") + ", left(" + text() + ", 80), "
                        + SqlText.literal("', which is no " + type + "; correct it, " + remedies)
                        + ")";
        // The driver garbles and cuts off a message with a character of four bytes, such as an emoji.
        complaint = "regexp_replace(" + complaint + ", '[\\x{10000}-\\x{10FFFF}]', '?', 'g')";
        return "CASE WHEN " + condition + " THEN TRY_CAST(nullif(" + normalized(type) + ", '') AS " + type
                + ") ELSE error(" + complaint + ") END";
    }

    /// Returns the condition that a value is missing or of a type.
    String fits(String type) {
        String fits = "TRY_CAST(" + normalized(type) + " AS " + type + ") IS NOT NULL";
        if (TableColumn.isNumber(type)) { // a cast would read 1,5 as 15, and round 1.5 to a whole number
            String bare = "regexp_replace(" + text() + ", '^\\+?(-?)0*([0-9])', '\\1\\2')";
            fits += " AND regexp_full_match(" + bare + ", "
                    + bySign(SqlText.literal(FileColumn.WITH_POINT), SqlText.literal(FileColumn.WITH_COMMA)) + ")"
                    + (TableColumn.isWhole(type) ? " AND (" + isWhole(normalized(type), type) + ")" : "");
        } else if (TableColumn.isTime(type)) { // a cast would read 14/03/26 as the year 14
            fits += " AND NOT regexp_matches(" + text() + ", '^\\s*[0-9]{1,2}[^0-9]')";
        }
        return "nullif(" + text() + ", '') IS NULL OR (" + fits + ")";
    }

    /// R writes 100000 as `1e+05`. From 10^11 on, a spreadsheet may have rounded a number with an exponent.
    private static String isWhole(String number, String type) {
        String value = "TRY_CAST(" + number + " AS DOUBLE)";
        return "regexp_full_match(" + number + ", '[-+]?[0-9]+(\\.0*)?') OR (regexp_matches(" + number
                + ", '[eE]') AND abs(" + value + ") <= 1e11 AND " + value + " = TRY_CAST(" + number + " AS " + type
                + "))";
    }

    private String text() {
        return SqlText.name(parts.getFirst().lowerName());
    }

    /// Numbers get a decimal point, and lose their separators of thousands.
    private String normalized(String type) {
        return TableColumn.isNumber(type)
                        && !parts.stream()
                                .allMatch(each -> each.is(Kind.HUGE) || (each.isBare() && each.is(Kind.NUMBER)))
                ? bySign("replace(" + text() + ", ',', '')", "replace(replace(" + text() + ", '.', ''), ',', '.')")
                : text();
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
