/// PostgreSQL for streams: a [PostgresSink] writes results to a table of a [PostgresDatabase]. Job files name it with
/// the type `postgresql`.
@NullMarked
package dev.hypha.stream.jdbc;

import org.jspecify.annotations.NullMarked;
