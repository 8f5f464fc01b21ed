/// Runs jobs. A [Driver] makes the decisions, and [DriverLoop] carries them out. Workers come from a [WorkerPool]:
/// threads of this process ([LocalPool]), or calls on nodes of a cluster. A [Worker] performs the
/// driver's commands, and exchanges data with the others through [dev.hypha.graph.internal.Links].
///
/// A superstep ends in [Driver], when the last worker has reported: that is the [Barrier]. Checkpoints begin there: a
/// [SnapshotWriter] stores the copy that a worker has made, a [CheckpointRound] counts the stored pieces, and
/// [Checkpoints] commits them.
@NullMarked
package dev.hypha.graph.internal.engine;

import org.jspecify.annotations.NullMarked;
