/// Checks the tree of a query, and decides what nodes can do for it. DuckDB parses and prints the trees.
@NullMarked
package dev.hypha.sql.duckdb.internal.plan;

import org.jspecify.annotations.NullMarked;
