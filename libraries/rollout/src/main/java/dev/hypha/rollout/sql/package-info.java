/// The tables of this library in SQL. Only loaded by programs that have `dev.hypha:sql`.
@NullMarked
package dev.hypha.rollout.sql;

import org.jspecify.annotations.NullMarked;
