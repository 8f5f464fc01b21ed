package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.rollout.RolloutState;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The checkpoints and snapshots of tasks in the checkpoint store.
///
/// The number of each piece is its driver's token, so a paused driver cannot overwrite what its successor has stored.
/// The task's record names the valid piece. Snapshots have their own scope, because they outlive the checkpoints.
public record TaskCheckpoints(CheckpointStore store) {
    private static final String ROOT = "rollout/";

    /// The content of a checkpoint.
    record Saved(String stage, Map<String, String> outputs) {}

    static Optional<CheckpointKey> checkpointOf(TaskRecord task) {
        return task.memory()
                .checkpoint()
                .map(token -> checkpoint(task, task.position().stage() - 1, token));
    }

    static CheckpointKey checkpoint(TaskRecord task, int stage, long token) {
        return new CheckpointKey(ROOT + task.id() + "/checkpoints", token, "stage-" + stage);
    }

    static CheckpointKey snapshot(TaskRecord task, String step, long token) {
        return new CheckpointKey(ROOT + task.id() + "/snapshots", token, "step-" + step);
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    void save(CheckpointKey key, Saved checkpoint) {
        store.save(key, UTF_8.encode(Texts.json(checkpoint)));
    }

    /// Loads the checkpoints of many tasks in one call.
    Map<CheckpointKey, Saved> loadAll(List<CheckpointKey> keys) {
        Map<CheckpointKey, Saved> loaded = new HashMap<>();
        store.loadAll(keys)
                .forEach((key, content) -> loaded.put(key, Texts.read(new String(bytes(content), UTF_8), Saved.class)));
        return loaded;
    }

    void tidy(TaskRecord task) {
        store.delete(store.list(checkpoint(task, 0, 0).scope()));
        if (task.state() == RolloutState.ROLLED_BACK) {
            store.delete(store.list(snapshot(task, "", 0).scope()));
        }
    }

    void forget(String plan) {
        store.scopes(ROOT + plan).forEach(scope -> store.delete(store.list(scope)));
    }
}
