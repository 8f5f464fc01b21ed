package dev.hypha.sql.duckdb.internal.plan;

import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import java.util.List;

/// What each node runs over its files of a table.
///
/// @param table the table
/// @param view the name under which the query finds the results of all nodes
/// @param statement one `SELECT` over the table
/// @param columns those of the view; the statement gives a text for a type that Parquet would change
public record Fragment(String table, String view, Statement statement, List<Column> columns) {}
