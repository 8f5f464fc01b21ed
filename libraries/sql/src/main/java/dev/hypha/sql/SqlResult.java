package dev.hypha.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of a query.
///
/// @param columns the columns of all rows
/// @param rows each has a value for each column: null, `Boolean`, `Long` for whole numbers of up to 64 bits,
///     `BigInteger` for larger types such as that of `sum`, `BigDecimal`, `Double`, `Instant`, `LocalDate`,
///     `LocalDateTime`, `LocalTime`, `UUID`, `byte[]`, `List`, `Map` for maps and structs, or else `String`
/// @param report how the result came about, and whether it is complete
public record SqlResult(List<Column> columns, List<List<@Nullable Object>> rows, SqlReport report) {
    /// Copies the lists.
    public SqlResult(List<Column> columns, List<List<@Nullable Object>> rows, SqlReport report) {
        this.columns = List.copyOf(columns);
        this.rows = List.copyOf(rows);
        this.report = report;
    }

    /// Returns the rows as records. Each component takes the column of its name, where letter case and underscores do
    /// not count. An `Optional` component takes NULL, and a `Duration` takes seconds.
    ///
    /// @param <R> the record
    /// @param type the record
    /// @return in the order of the rows
    /// @throws SqlException if a component has no column, or would not hold a value exactly
    public <R extends Record> List<R> as(Class<R> type) {
        RecordMapping<R> mapping = new RecordMapping<>(type, columns);
        return rows.stream().map(mapping::of).toList();
    }
}
