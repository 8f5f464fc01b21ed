/// `hypha sql`.
@NullMarked
package dev.hypha.cli.internal.sql;

import org.jspecify.annotations.NullMarked;
