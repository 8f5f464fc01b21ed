package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.NodeLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;

/// Stores the checkpoints of a node's tasks, and finds those of nodes that do not exist any more.
///
/// ```java
/// for (KeptTask kept : checkpoints.lost()) {
///     runtime.spawn(ReportsCalls.build(kept.idempotencyKey().orElseThrow())
///             .idempotencyKey(kept.idempotencyKey().orElseThrow())
///             .resuming(kept.state(Draft.class)));
///     checkpoints.delete(kept.task());
/// }
/// ```
///
/// Checkpoints are written in the background by a separate thread; only the latest one of each task is written. So a
/// task neither slows down nor fails if the store is slow or unavailable. In return, **the store may be behind** by
/// the duration of one write, or as long as it is unavailable. Failed writes are repeated, with increasing pauses and
/// occasional warnings. At most 64 MB wait to be written. Beyond this limit a new checkpoint is dropped, and the
/// previous one of the task stays until its next one.
///
/// The checkpoint of a task is deleted when the task ends, whatever its outcome. It is kept if the end of the
/// caller's runtime has cut the task off: by a crash, or by a close whose drain timeout has passed. The checkpoint of
/// a task that nobody resumes stays until it is deleted.
///
/// All methods may be called from any thread; those that read block, and throw a [CheckpointException] if the
/// store fails.
public final class TaskCheckpoints implements TaskCheckpointSink, AutoCloseable {
    private static final Logger LOG = NodeLog.of(TaskCheckpoints.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final String ROOT = "tasks";
    private static final int HASH_CHARS = 40;
    private static final int LOAD_KEYS = 64;

    private final Node node;
    private final CheckpointStore store;
    private final String clusterScope;
    /// The prefix of the ids of this node's tasks.
    private final String origin;
    private final TaskCheckpointWriter writer;

    private TaskCheckpoints(Node node, String cluster, CheckpointStore store) {
        this.node = node;
        this.store = store;
        this.clusterScope = ROOT + "/" + segment(cluster);
        this.origin = "%016x-".formatted(node.incarnation());
        this.writer = new TaskCheckpointWriter(
                store,
                scope(node.id()),
                "hypha-checkpoints-" + node.id().name(),
                (call, state) -> KeptTask.write(
                        node.id(),
                        call,
                        Instant.now(),
                        state,
                        node.parts().base().values()));
    }

    /// Stores the checkpoints of a node's calls from now on.
    ///
    /// @param node the node
    /// @param cluster a common name for nodes that belong together
    /// @param store the store; it must be closed by the caller, after this object
    /// @return the object that also finds stored checkpoints
    public static TaskCheckpoints of(Node node, String cluster, CheckpointStore store) {
        TaskCheckpoints checkpoints = new TaskCheckpoints(node, cluster, store);
        node.keepCheckpointsIn(checkpoints);
        return checkpoints;
    }

    private String scope(NodeId caller) {
        return clusterScope + "/" + segment(caller.name());
    }

    /// Converts a name to a segment of a scope: the name itself if it is valid there, else its hash.
    private static String segment(String name) {
        try {
            String scope = CheckpointKey.checkScope(name);
            if (scope.indexOf('/') < 0) {
                return scope;
            }
        } catch (IllegalArgumentException e) {
            LOG.debug("'{}' goes by its hash", name, e);
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
            return "_" + HexFormat.of().formatHex(hash).substring(0, HASH_CHARS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    // ---- writing

    @Override
    public void keep(TaskId task, Call<?> call, ByteBuffer checkpoint) {
        writer.keep(task, call, checkpoint);
    }

    @Override
    public void forget(TaskId task) {
        writer.forget(task);
    }

    /// Writes the waiting checkpoints for at most 5 s, and accepts no more.
    @Override
    public void close() {
        writer.close(CLOSE_TIMEOUT);
    }

    /// Accepts and writes no more checkpoints, as if the process had died.
    public void abandon() {
        writer.abandon();
    }

    // ---- reading

    /// Finds the unfinished tasks of earlier processes of this node, by the node's name. A crash or a close has
    /// cut them off.
    ///
    /// @return the tasks, each with its state in memory; tasks that cannot be read are skipped, with a warning
    public List<KeptTask> lost() {
        return load(node.id(), key -> !key.part().startsWith(origin));
    }

    /// Finds the tasks of a node of the cluster. If the node is alive, some of them may still run. So use this
    /// for nodes that will not return.
    ///
    /// @param caller the node that has spawned them
    /// @return the tasks, as with [#lost]
    public List<KeptTask> of(NodeId caller) {
        return load(caller, _ -> true);
    }

    /// Finds one task of any node of the cluster.
    ///
    /// @param task the task
    /// @return its last checkpoint; empty if the task has ended, has made no checkpoint, or has none in the
    ///     store yet
    public Optional<KeptTask> find(TaskId task) {
        return keys(task).stream().flatMap(key -> load(List.of(key)).stream()).findFirst();
    }

    /// Deletes the checkpoint of a task that does not belong to this node, after it was resumed, or because it is
    /// not needed any more.
    ///
    /// @param task the task
    public void delete(TaskId task) {
        store.delete(keys(task));
    }

    private List<CheckpointKey> keys(TaskId task) {
        return store.scopes(clusterScope).stream()
                .flatMap(scope -> store.list(scope).stream())
                .filter(key -> key.part().equals(task.toString()))
                .toList();
    }

    private List<KeptTask> load(NodeId caller, Predicate<CheckpointKey> wanted) {
        List<CheckpointKey> keys =
                store.list(scope(caller)).stream().filter(wanted).toList();
        List<KeptTask> tasks = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += LOAD_KEYS) {
            tasks.addAll(load(keys.subList(from, Math.min(keys.size(), from + LOAD_KEYS))));
        }
        return tasks;
    }

    private List<KeptTask> load(List<CheckpointKey> keys) {
        Map<CheckpointKey, ByteBuffer> stored;
        try {
            stored = store.loadAll(keys);
        } catch (CheckpointException e) {
            if (e.kind() != Kind.CORRUPT) {
                throw e;
            }
            if (keys.size() == 1) {
                LOG.warn("what was kept of a task is passed over: {}", e.getMessage());
                return List.of();
            }
            return keys.stream().flatMap(key -> load(List.of(key)).stream()).toList();
        }
        List<KeptTask> tasks = new ArrayList<>();
        for (CheckpointKey key : keys) { // in their order
            Optional.ofNullable(stored.get(key))
                    .flatMap(bytes -> read(key, bytes))
                    .ifPresent(tasks::add);
        }
        return List.copyOf(tasks);
    }

    private Optional<KeptTask> read(CheckpointKey key, ByteBuffer stored) {
        try {
            return Optional.of(KeptTask.read(
                    TaskId.parse(key.part()), stored, node.parts().base().values()));
        } catch (WireException | IllegalArgumentException e) {
            LOG.warn("{} is no kept task, and is passed over: {}", key, e.getMessage());
            return Optional.empty();
        }
    }
}
