/// Runs queries on DuckDB. Not an API: see `dev.hypha.sql.Sql`.
@NullMarked
package dev.hypha.sql.duckdb.internal;

import org.jspecify.annotations.NullMarked;
