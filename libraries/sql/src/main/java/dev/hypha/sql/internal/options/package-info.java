/// The options of tables, which both the API and the engine read.
@NullMarked
package dev.hypha.sql.internal.options;

import org.jspecify.annotations.NullMarked;
