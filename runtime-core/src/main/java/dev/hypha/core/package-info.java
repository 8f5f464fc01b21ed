/// One node: it spawns, places, runs and tracks calls, and drains. It does not depend on discovery or
/// membership. `runtime-local` and `runtime-cluster` are thin assemblies of it, so that calls mean the same
/// locally and in a cluster.
///
/// Start at [Node]; [NodeParts] contains the objects that its parts share. A call that this node spawns is a
/// [SpawnedCall]: the [Dispatcher] places it on one of the [Destinations], and a [FailedAttempt] decides by
/// `RetryDecision` what follows. A call that this node runs is an [Execution]: it enters by the [Admission], runs in an
/// [Invocation], and leaves by the [Endings]. Their states are in `internal.caller` and `internal.callee`.
///
/// A call that stays on this node has both
/// objects. Between nodes, a [CallerLink] sends calls to one other node, and a [CalleeSession] receives the calls of
/// one. Each of them implements one side of the exchange in `docs/protocol.md`, whose frames are in `internal.frames`.
/// Channels between tasks are in `internal.channels`, and the choice of a node for a call is in module `placement`.
@NullMarked
package dev.hypha.core;

import org.jspecify.annotations.NullMarked;
