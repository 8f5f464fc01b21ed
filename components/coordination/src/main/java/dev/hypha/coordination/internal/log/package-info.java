/// The engine for logs in a [dev.hypha.coordination.spi.SharedStore]. Start at [LogGroup].
@NullMarked
package dev.hypha.coordination.internal.log;

import org.jspecify.annotations.NullMarked;
