package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How the dates of a column are written, in all its files on all nodes. An ordinary query finds that out, so it costs
/// other queries nothing, and is the same on each [ReadPath].
public final class ColumnDates {
    /// Names of days and months, and numbers of one or two digits, multiply the shapes of one form.
    private static final int SHAPES_MAX = 10_000;

    /// A value is tried with one after the other.
    private static final int FORMATS_MAX = 32;

    private static final String DAY = "(1[3-9]|2[0-9]|3[01])";
    private static final String MONTH = "(0?[1-9]|1[0-2])";
    private static final String ISO = "%Y-%m-%d([T ]%H:%M(:%S(\\.%[fn])?(Z|%z)?)?)?";

    private final String table;
    private final TableColumn column;
    private final List<Shape> shapes = new ArrayList<>();

    /// The values that differ only in their digits.
    ///
    /// @param dayFirst one that can only begin with its day
    /// @param monthFirst one that can only begin with its month
    private record Shape(DateForm form, String example, Optional<String> dayFirst, Optional<String> monthFirst) {}

    /// @param rows the result of [#query]
    public ColumnDates(String table, TableColumn column, List<List<@Nullable Object>> rows) {
        this.table = table;
        this.column = column;
        for (List<@Nullable Object> row : rows) {
            // One of the two may be a placeholder, such as 00.00.0000 or 99/99/9999 99:99.
            Stream.of(textAt(row, 1), textAt(row, 2))
                    .flatMap(Optional::stream)
                    .flatMap(text ->
                            DateForm.of(text)
                                    .map(form -> new Shape(form, text, textAt(row, 3), textAt(row, 4)))
                                    .stream())
                    .findFirst()
                    .ifPresent(shapes::add);
        }
    }

    private static Optional<String> textAt(List<@Nullable Object> row, int at) {
        return Optional.ofNullable(row.get(at)).map(Object::toString);
    }

    /// Returns the query for the shapes of a column's texts, the most frequent first.
    public static String query(String table, TableColumn column) {
        String text = SqlText.name(column.name());
        return "SELECT translate(" + text + ", '123456789', '000000000'), min(" + text + "), max(" + text + "), "
                + firstWith(text, DAY, MONTH) + ", " + firstWith(text, MONTH, DAY) + " FROM " + SqlText.name(table)
                + " GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT " + SHAPES_MAX;
    }

    private static String firstWith(String text, String first, String second) {
        return "min(CASE WHEN regexp_matches(" + text + ", '(^|[^0-9])" + first + "[^0-9:]+" + second
                + "[^0-9:]+[0-9]{4}') THEN " + text + " END)";
    }

    /// Says why the dates have more than one meaning, and what to do.
    public Optional<String> ambiguity() {
        for (Shape each : clear().toList()) {
            Optional<String> day = dayFirst(each);
            Optional<String> month = monthFirst(each);
            String both = option(each.form) + " or " + option(each.form.monthFirst());
            if (day.isPresent() && month.isPresent()) {
                return Optional.of(has(day.get()) + " and '" + month.get()
                        + "', which disagree on whether the day or the month is first; correct the files, or give each order a table with the column declared as "
                        + type() + " and the option " + both);
            } else if (each.form.isOrderOpen() && day.isEmpty() && month.isEmpty()) {
                return Optional.of(has(each.example) + ", in which the day or the month may be first" + remedy(both));
            }
        }
        return shapes.stream()
                .filter(_ -> written().findAny().isEmpty())
                .flatMap(each -> each
                        .form
                        .doubt()
                        .map(why -> has(each.example) + ", " + why
                                + remedy(option(each.form)
                                        + (each.form.isOrderOpen() ? " or " + option(each.form.monthFirst()) : "")))
                        .stream())
                .findFirst();
    }

    private String has(String value) {
        return "the query needs dates, but the column " + column.name() + " of " + table + " has '" + value + "'";
    }

    private String remedy(String options) {
        return "; declare it as " + type() + " (with --columns, sql.columns or withColumns), and set an option such as "
                + options;
    }

    private static String option(DateForm form) {
        char quote = form.pattern().contains("'") ? '"' : '\'';
        return "time-pattern=" + quote + form.pattern() + quote;
    }

    private String type() {
        return hasClock() ? "timestamp" : "date";
    }

    private boolean hasClock() {
        return shapes.stream().anyMatch(each -> each.form.hasClock());
    }

    private Stream<Shape> clear() {
        return shapes.stream().filter(each -> each.form.doubt().isEmpty());
    }

    /// Those that the readers do not take for dates anyway.
    private Stream<Shape> written() {
        return clear().filter(each -> !each.form.format().matches(ISO)
                || !each.example.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}([T ][0-9]{2}:\\S*)?"));
    }

    private Optional<String> dayFirst(Shape shape) {
        return alike(shape)
                .flatMap(each -> each.dayFirst.stream())
                .findFirst()
                .or(() -> Optional.of(shape.example)
                        .filter(_ -> !shape.form.isOrderOpen()
                                && shape.form.separator().isPresent()));
    }

    private Optional<String> monthFirst(Shape shape) {
        return alike(shape).flatMap(each -> each.monthFirst.stream()).findFirst();
    }

    /// `14-03-2026` says nothing about `03/04/2026`, which another program has written.
    private Stream<Shape> alike(Shape shape) {
        return clear().filter(each ->
                each.form.separator().isPresent() && Objects.equals(each.form.separator(), shape.form.separator()));
    }

    /// Returns the column as one of dates; empty if they are ambiguous, or none needs a format.
    public Optional<TableColumn> read() {
        if (ambiguity().isPresent() || written().findAny().isEmpty()) {
            return Optional.empty();
        }
        List<String> formats = written()
                .map(each -> monthFirst(each).isPresent() ? each.form.monthFirst() : each.form)
                .map(DateForm::format)
                .distinct()
                .limit(FORMATS_MAX)
                .toList();
        String type = column.guessed() ? (hasClock() ? Kind.TIME : Kind.DATE).type() : column.type();
        boolean lacksOffset =
                column.guessed() && clear().anyMatch(each -> each.form.hasClock() && !each.form.hasOffset());
        return Optional.of(
                new TableColumn(column.name(), type, column.guessed(), lacksOffset, column.signs(), formats));
    }

    /// Returns what a user must know of [#read].
    public Optional<String> note() {
        Optional<String> order = clear().filter(each -> each.form.isOrderOpen())
                .flatMap(each -> dayFirst(each)
                        .map(it -> "the day first, as in '" + it + "'")
                        .or(() -> monthFirst(each).map(it -> "the month first, as in '" + it + "'"))
                        .stream())
                .findFirst();
        String read = "the column " + column.name() + " of " + table + " is read as " + type() + "s"
                + order.map(it -> " with " + it).orElse("");
        return column.guessed()
                ? Optional.of(read
                        + ", because this query fails with texts; its values and the constants beside it are written like '2026-03-14'; declare it as "
                        + type() + " for all queries")
                : order.map(_ -> read + "; the option time-pattern sets the order, and hides this note");
    }
}
