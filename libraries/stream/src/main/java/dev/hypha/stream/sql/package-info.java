/// The tables of this library in SQL. Only loaded by programs that have `dev.hypha:sql`.
@NullMarked
package dev.hypha.stream.sql;

import org.jspecify.annotations.NullMarked;
