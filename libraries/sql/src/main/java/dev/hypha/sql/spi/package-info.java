/// How a library adds tables: it lists a [TableProvider] in `META-INF/services`.
@NullMarked
package dev.hypha.sql.spi;

import org.jspecify.annotations.NullMarked;
