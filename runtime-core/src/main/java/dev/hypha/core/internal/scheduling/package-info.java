/// Decides when a call starts, and where it goes while it waits. Nothing here has a thread, a clock or a
/// connection: events and the time in nanoseconds come in, and effects come out. `docs/batches.md` has the rules.
///
/// Start at [CallQueue] for the node that runs calls, and at [Balancer] for their caller.
@NullMarked
package dev.hypha.core.internal.scheduling;

import org.jspecify.annotations.NullMarked;
