/// The callee's side of a call, as far as it needs no node: its states ([CalleeState]), the queues in which it waits
/// for
/// a slot ([Gate]) and for resources ([Reservations]), and the memory of large calls and of keys. The queue for
/// processors is in `internal.scheduling`.
@NullMarked
package dev.hypha.core.internal.callee;

import org.jspecify.annotations.NullMarked;
