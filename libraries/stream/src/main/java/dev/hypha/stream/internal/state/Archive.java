package dev.hypha.stream.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.Bytes;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.state.Checkpoint.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The checkpoints of one job, or one savepoint, in a store.
///
/// Checkpoint n + 1 always continues checkpoint n, and its manifest can only be created once. So a driver that was
/// taken for lost cannot start a second history beside its successor's.
public record Archive(CheckpointStore store, String scope) {
    private static final String MANIFEST = "manifest";
    private static final String SAVEPOINTS = "stream-savepoints";
    private static final int COPY_ATTEMPTS = 5;

    public static Archive ofJob(CheckpointStore store, String job) {
        return new Archive(store, "stream/" + job);
    }

    public static Archive ofSavepoint(CheckpointStore store, String name) {
        return new Archive(store, SAVEPOINTS + "/" + Plan.name("a savepoint", name));
    }

    /// The names of the savepoints in a store.
    public static List<String> savepoints(CheckpointStore store) {
        return store.scopes(SAVEPOINTS).stream()
                .map(scope -> scope.substring(SAVEPOINTS.length() + 1))
                .toList();
    }

    /// The numbers of the committed checkpoints, the newest first.
    public List<Long> numbers() {
        return store.list(scope).reversed().stream()
                .filter(key -> key.part().equals(MANIFEST))
                .map(CheckpointKey::number)
                .toList();
    }

    public Checkpoint load(long number) {
        CheckpointKey key = new CheckpointKey(scope, number, MANIFEST);
        try {
            JsonNode manifest = Json.MAPPER.readTree(read(key));
            if (manifest.path("version").asInt() != Checkpoint.VERSION) {
                throw new StreamException(
                        StreamException.Kind.STATE,
                        "the checkpoint " + key + " has version " + manifest.path("version")
                                + ", and this node reads version " + Checkpoint.VERSION
                                + "; use the release that wrote it");
            }
            return Json.MAPPER.treeToValue(manifest, Checkpoint.class);
        } catch (IOException e) {
            throw new CheckpointException(
                    CheckpointException.Kind.CORRUPT, "the manifest " + key + " cannot be read", e);
        }
    }

    public byte[] read(Chunk chunk) {
        return read(key(chunk));
    }

    private byte[] read(CheckpointKey key) {
        return Bytes.of(store.load(key)
                .orElseThrow(() -> new CheckpointException(
                        CheckpointException.Kind.CORRUPT, "the stored piece " + key + " is missing")));
    }

    CheckpointKey key(Chunk chunk) {
        return new CheckpointKey(scope, chunk.number(), chunk.part());
    }

    /// Commits a checkpoint whose chunks are stored, and deletes what neither it nor the previous one needs.
    ///
    /// @return false if another driver has committed this number or a later one
    public boolean commit(Checkpoint checkpoint, Checkpoint previous) {
        // The number may also be free because it was used and deleted long ago.
        if (!(create(checkpoint) || has(checkpoint)) || numbers().getFirst() != checkpoint.number()) {
            return false;
        }
        // The previous checkpoint stays, for the case that this one is damaged.
        Set<CheckpointKey> needed = new HashSet<>();
        for (Checkpoint kept : List.of(checkpoint, previous)) {
            needed.add(new CheckpointKey(kept.number() == 0 ? scope : kept.scope(), kept.number(), MANIFEST));
            kept.chunks().map(this::key).forEach(needed::add);
        }
        store.delete(store.list(scope).stream()
                .filter(key -> key.number() <= checkpoint.number() && !needed.contains(key))
                .toList());
        return true;
    }

    /// Whether an earlier attempt has created this very manifest. Those of other drivers name other chunks.
    private boolean has(Checkpoint checkpoint) {
        return store.load(new CheckpointKey(scope, checkpoint.number(), MANIFEST))
                .equals(Optional.of(UTF_8.encode(Json.write(checkpoint))));
    }

    private boolean create(Checkpoint checkpoint) {
        return store.create(
                new CheckpointKey(scope, checkpoint.number(), MANIFEST), UTF_8.encode(Json.write(checkpoint)));
    }

    /// Copies the newest checkpoint to a savepoint, and returns its number.
    public long saveAs(String name) {
        Archive target = ofSavepoint(store, name);
        for (int attempt = 1; ; attempt++) {
            if (!target.numbers().isEmpty()) {
                throw new StreamException(
                        StreamException.Kind.REQUEST,
                        "the savepoint '" + name + "' exists; choose another name, or delete it");
            }
            long number = numbers().stream()
                    .findFirst()
                    .orElseThrow(() -> new StreamException(
                            StreamException.Kind.REQUEST, "the job has no checkpoint yet; pause it to make one"));
            try {
                Checkpoint newest = load(number);
                newest.chunks().forEach(chunk -> store.save(target.key(chunk), ByteBuffer.wrap(read(chunk))));
                if (target.create(newest.movedTo(target.scope))) {
                    return number;
                }
            } catch (CheckpointException e) {
                target.deleteAll();
                // If the checkpoint is gone, the running job has replaced it during the copy, and nothing is damaged.
                if (numbers().contains(number)) {
                    throw e;
                } else if (attempt == COPY_ATTEMPTS) {
                    throw new StreamException(
                            StreamException.Kind.REQUEST,
                            "the job replaces its checkpoints before they are copied; pause it first",
                            e);
                }
            }
        }
    }

    /// Deletes everything, and returns whether there was anything.
    public boolean deleteAll() {
        List<CheckpointKey> keys = store.list(scope);
        // Manifests go first, so that an interrupted deletion leaves no checkpoint without its chunks.
        store.delete(keys.stream().filter(key -> key.part().equals(MANIFEST)).toList());
        store.delete(keys);
        return !keys.isEmpty();
    }
}
