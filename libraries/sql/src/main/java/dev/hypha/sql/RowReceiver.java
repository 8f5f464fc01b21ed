package dev.hypha.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Receives the result of a query while it is produced.
@FunctionalInterface
public interface RowReceiver {
    /// Called once, before any row.
    ///
    /// @param columns the columns of all rows
    default void begin(List<Column> columns) {}

    /// Receives a row. An exception cancels the query.
    ///
    /// @param values one for each column, as [SqlResult#rows] describes them
    void accept(List<@Nullable Object> values);
}
