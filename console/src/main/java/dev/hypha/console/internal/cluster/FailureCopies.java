package dev.hypha.console.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.console.spi.User;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.EndedTasks;
import dev.hypha.core.TaskPast;
import dev.hypha.spi.OutcomeKind;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Copies of the latest failed tasks and their logs, which outlive their nodes. Thread-safe.
final class FailureCopies {
    static final List<OutcomeKind> FAILURES =
            OutcomeKind.all().stream().filter(EndedTask::isFailure).toList();

    private static final int COPIES_MAX = 1_000;
    private static final EndedQuery LATEST = new EndedQuery("", "", FAILURES, 10);

    private final SequencedMap<Key, TaskPast> copies = new LinkedHashMap<>();

    private record Key(TaskId task, NodeId node) {}

    /// Copies the latest ten failures of the nodes that an operator asks.
    void copyFrom(Operator operator) throws InterruptedException {
        for (EndedTasks failures : operator.ended(LATEST).answered().values()) {
            for (EndedTask task : failures.tasks().reversed()) {
                if (!has(task)) {
                    Answers<TaskPast> answers = operator.past(task.id());
                    if (!answers.isComplete()) {
                        return;
                    }
                    answers.answered().forEach((node, past) -> put(new Key(task.id(), node), past));
                }
            }
        }
    }

    private synchronized boolean has(EndedTask task) {
        @Nullable TaskPast known = copies.get(new Key(task.id(), task.place().node()));
        return known != null && known.attempts().contains(task);
    }

    private synchronized void put(Key key, TaskPast past) {
        copies.putLast(key, past);
        if (copies.size() > COPIES_MAX) {
            copies.pollFirstEntry();
        }
    }

    /// The copies of a task that a user may read, by node.
    synchronized Map<NodeId, TaskPast> of(TaskId id, User user) {
        Map<NodeId, TaskPast> found = new TreeMap<>();
        copies.forEach((key, past) -> {
            if (key.task().equals(id) && user.mayRead(key.node())) {
                found.put(key.node(), past);
            }
        });
        return found;
    }

    /// The copies of failures on those of some workers that did not answer, or have restarted since.
    synchronized List<EndedTask> forgottenBy(List<WorkerState> workers, Set<NodeId> answered, EndedQuery query) {
        Map<NodeId, Instant> forgottenUntil = new HashMap<>();
        for (WorkerState worker : workers) {
            forgottenUntil.put(
                    worker.id(),
                    answered.contains(worker.id())
                            ? Instant.ofEpochMilli(worker.member().incarnation())
                            : Instant.MAX);
        }
        return copies.values().stream()
                .flatMap(past -> past.attempts().stream())
                .filter(query::matches)
                .filter(task -> task.ending()
                        .at()
                        .isBefore(forgottenUntil.getOrDefault(task.place().node(), Instant.MIN)))
                .toList();
    }
}
