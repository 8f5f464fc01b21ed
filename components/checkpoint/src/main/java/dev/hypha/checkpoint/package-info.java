/// Checkpoints that outlive the processes that made them: stores for their pieces, the catalog of complete checkpoints,
/// and the coordination of many writers.
///
/// Start at [CheckpointStore], which stores named pieces of bytes, and [CheckpointCatalog], which finds the complete
/// checkpoints of a job. [CheckpointCoordinator] combines the pieces of many partitions into one checkpoint, and
/// [CheckpointCommit] commits it. [CheckpointStores] opens stores; further kinds implement
/// [dev.hypha.checkpoint.spi.CheckpointStoreProvider].
@NullMarked
package dev.hypha.checkpoint;

import org.jspecify.annotations.NullMarked;
