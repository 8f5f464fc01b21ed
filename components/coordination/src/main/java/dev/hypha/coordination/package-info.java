/// What a cluster agrees on: registers, locks with fencing tokens, and elections; and a bus for events.
///
/// Start at [Coordination#of]. The configuration decides whether the state lives in the memory of one node or is
/// replicated by Raft; the program is the same. `docs/coordination.md` lists the guarantees and limits.
@NullMarked
package dev.hypha.coordination;

import org.jspecify.annotations.NullMarked;
