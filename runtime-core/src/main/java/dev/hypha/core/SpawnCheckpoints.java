package dev.hypha.core;

import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.spi.RuntimeEvent;

/// Keeps the last checkpoint of a spawned call for its next attempt, and in the node's [TaskCheckpointSink].
final class SpawnCheckpoints {
    private SpawnCheckpoints() {}

    /// Continues from the state that another task has saved, as if an earlier attempt of this call had saved it.
    static void resume(SpawnedCall<?> call, Object state) {
        Checkpoint checkpoint =
                Checkpoint.of(call.call().function(), state, call.origin().values());
        call.extras().resumeFrom(checkpoint);
        store(call, checkpoint);
    }

    static void keep(SpawnedCall<?> call, Checkpoint checkpoint) {
        call.extras().checkpointed(checkpoint);
        store(call, checkpoint);
        call.node().events().report(self -> new RuntimeEvent.CheckpointKept(self, call.id(), checkpoint.size()));
        if (call.isDone()) { // it ended meanwhile, so the sink must forget this one too
            forget(call);
        }
    }

    private static void store(SpawnedCall<?> call, Checkpoint checkpoint) {
        call.node().checkpointSink().keep(call.id(), call.call(), checkpoint.asBuffer());
    }

    /// Drops the checkpoint of a call that has ended. If the end of the node has cut the call off, it stays in the
    /// sink,
    /// so that a program can resume the call.
    static void forget(SpawnedCall<?> call) {
        call.extras().dropCheckpoint();
        if (!call.node().status().isCutOff() || call.failureNow() == null) {
            call.node().checkpointSink().forget(call.id());
        }
    }
}
