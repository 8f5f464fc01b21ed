/// Connects to PostgreSQL, for all modules that use it.
@NullMarked
package dev.hypha.checkpoint.jdbc.internal;

import org.jspecify.annotations.NullMarked;
