/// The child process, in which DuckDB runs and text files are read. Other processes load only its constants and
/// records.
@NullMarked
package dev.hypha.sql.duckdb.internal.child;

import org.jspecify.annotations.NullMarked;
