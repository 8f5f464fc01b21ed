/// Claims durable calls, runs them on this node, and reports how they end. Start at
/// [dev.hypha.durable.internal.worker.Worker].
@NullMarked
package dev.hypha.durable.internal.worker;

import org.jspecify.annotations.NullMarked;
