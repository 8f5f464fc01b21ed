/// Starts, lends and watches the child processes in which queries run.
@NullMarked
package dev.hypha.sql.duckdb.internal.process;

import org.jspecify.annotations.NullMarked;
