/// Tables of files: those of this machine, and the parts that other nodes send.
@NullMarked
package dev.hypha.sql.duckdb.internal.files;

import org.jspecify.annotations.NullMarked;
