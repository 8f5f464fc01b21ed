package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// One column in all text files of a table, and how its texts become values.
///
/// @param parts one for each file that has it
record TextColumn(List<FileColumn> parts) {
    TableColumn describe(FileTable table) {
        String name = parts.getFirst().name();
        return table.columns().stream()
                .filter(declared -> declared.name().equalsIgnoreCase(name))
                .map(declared -> new TableColumn(name, declared.type(), false))
                .findAny()
                .orElseGet(() -> new TableColumn(
                        name,
                        Stream.of(Kind.values())
                                .filter(this::allAre)
                                .findFirst()
                                .orElse(Kind.TEXT)
                                .type(),
                        true));
    }

    /// Warns of a column that a user would take for numbers or dates, but that sorts and compares as texts.
    Optional<String> whyText(FileTable table) {
        TableColumn column = describe(table);
        return parts.stream()
                .filter(each -> column.guessed()
                        && column.type().equals("VARCHAR")
                        && !each.oddValue().isEmpty())
                .findFirst()
                .map(each -> "the column " + column.name() + " compares as text, because in " + each.file() + " "
                        + each.oddValue()
                        + "; correct that, convert it with try_cast or strptime, or declare it as varchar");
    }

    private boolean allAre(Kind kind) {
        return parts.stream().allMatch(each -> (each.kinds() & kind.bit()) != 0);
    }

    /// Returns the expression for its values. One that does not fit the type ends the query with its file and line.
    String as(String type) {
        String text = SqlText.name(parts.getFirst().name().toLowerCase(Locale.ROOT));
        if (type.equals("VARCHAR")) {
            return text;
        }
        boolean isNumber = TableColumn.isNumber(type);
        String plain = isNumber && !allAre(Kind.HUGE)
                ? bySign("replace(" + text + ", ',', '')", "replace(replace(" + text + ", '.', ''), ',', '.')")
                : text;
        if (Stream.of(Kind.values()).anyMatch(kind -> kind.type().equals(type) && allAre(kind))) {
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
        String complaint =
                "concat('" + SqlException.Kind.FILE.code() + " line ', " + TextCopy.LINE + ", ' of ', " + TextCopy.FILE
                        + ", "
                        + SqlText.literal(" cannot be read: the column "
                                + parts.getFirst().name() + " has '") + ", left(" + text + ", 80), "
                        + SqlText.literal("', which is no " + type + "; correct it, or declare another type") + ")";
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
        return "CASE WHEN " + TextCopy.FILE + " IN " + SqlText.list(files) + " THEN " + withComma + " ELSE " + withPoint
                + " END";
    }
}
