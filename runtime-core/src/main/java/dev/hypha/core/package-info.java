/// One node: it spawns, places, runs and tracks calls, and drains. It does not depend on discovery or
/// membership. `runtime-local` and `runtime-cluster` are thin assemblies of it, so that calls mean the same
/// locally and in a cluster.
///
/// Start at [Node]; [NodeParts] creates its parts and connects them. A call that this node spawns is a
/// [SpawnedCall]: the [Dispatcher] places it on one of the [Destinations], and a [FailedAttempt] decides by
/// `RetryDecision` what follows. A call that this node runs is an [Execution]: it enters by the [Admission], runs in an
/// [Invocation], and leaves by the [Endings]. Their states are in `internal.caller` and `internal.callee`.
///
/// A call that stays on this node has both
/// objects. Between nodes, a [CallerLink] sends calls to one other node, and a [CalleeSession] receives the calls of
/// one. Each of them implements one side of the exchange in `docs/protocol.md`, whose frames are in `internal.frames`.
/// Channels between tasks are in `internal.channels`, and the choice of a node for a call is in module `placement`.
///
/// ## Layers
///
/// A class names only those of its own layer and of lower ones. `ArchitectureTest` limits the size of cycles.
///
/// | layer | begins at | reaches higher ones through |
/// |---|---|---|
/// | 5. the whole node | [Node], [NodeParts], [Peers], [Departure], [Inspection] | |
/// | 4. the caller | [Dispatcher], [Routing], [CallerLink] | [CallerLink.Owner] |
/// | 3. the callee | [Executions], [NodeQueue], [CalleeSession] | [Executions.Listener], [Voting] |
/// | 2. one running call | [Execution] | the interfaces of [ExecutionHost], [ChildCall], [Channels.Links] |
/// | 1. identity, status and code | [NodeBase] | `DistributedRuntime`, `NodeBridge` |
@NullMarked
package dev.hypha.core;

import org.jspecify.annotations.NullMarked;
