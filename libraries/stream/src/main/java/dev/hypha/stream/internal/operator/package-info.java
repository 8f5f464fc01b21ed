/// What the steps of a program do on one worker. An [Operator] handles batches where they are read. A [KeyedOperator]
/// also sends partial results to the owners of their keys, who keep them until event time makes them due.
///
/// Nothing here has a thread or a clock. Times are milliseconds since 1970. Not for use by applications.
@NullMarked
package dev.hypha.stream.internal.operator;

import org.jspecify.annotations.NullMarked;
