/// The callee's side of a call, as far as it needs no node: its states ([CalleeState]), its threads and programs, and
/// the memory of large calls and of keys. Its queue is in `internal.scheduling`.
@NullMarked
package dev.hypha.core.internal.callee;

import org.jspecify.annotations.NullMarked;
