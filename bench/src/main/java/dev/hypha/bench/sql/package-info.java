/// SQL on TPC-H, beside bare DuckDB.
@NullMarked
package dev.hypha.bench.sql;

import org.jspecify.annotations.NullMarked;
