package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.duckdb.internal.process.Session;
import java.util.Optional;

/// What a query asks of the files of a table on one node.
///
/// @param query may choose among partitions; empty if only the columns of all files are asked for
/// @param failure how the query has failed with the columns of all partitions, if this is its second attempt
/// @param isAlone whether no other node has rows of the table
public record Demand(ColumnUse use, Optional<Session.Statement> query, Optional<String> failure, boolean isAlone) {
    /// Whether the types have been decided, so that only rows are asked for.
    boolean hasTypes() {
        return !use.columns().isEmpty();
    }
}
