package dev.hypha.pipeline;

import dev.hypha.Outcome;
import dev.hypha.blobs.internal.kept.ObjectSizes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Hands the outcomes of a step on in the order of their inputs.
///
/// One whose call has read buckets waits for the end of the step, and so do all after it. Until then, the buckets may
/// come out differently, and the call must then run again.
final class OrderedResults {
    /// What a task takes beside its result.
    private static final int TASK_BYTES = 500;

    private record Waiting(Task task, long bytes) {}

    private final long bytesMax;
    private final Map<Long, Waiting> waiting = new HashMap<>();
    private long next;
    private long bytes;
    private boolean waitsForEnd;

    /// @param bytesMax what may wait for a slow call
    OrderedResults(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Whether further inputs may begin.
    boolean hasRoom() {
        return bytes < bytesMax || waitsForEnd;
    }

    void add(Task task) {
        waitsForEnd |= task.readsBuckets();
        long size = task.index != next && task.outcome instanceof Outcome.Success<Object>(var value)
                ? TASK_BYTES + ObjectSizes.estimate(value)
                : TASK_BYTES;
        waiting.put(task.index, new Waiting(task, size));
        bytes += size;
    }

    /// Takes the task that is next in order, if it has ended and may be handed on.
    Optional<Task> poll(boolean hasStepEnded) {
        @Nullable Waiting first = waiting.get(next);
        if (first == null || (first.task.readsBuckets() && !hasStepEnded)) {
            return Optional.empty();
        }
        next++;
        return Optional.of(remove(first));
    }

    /// Takes out the tasks that must run again.
    List<Task> takeStale() {
        return waiting.values().stream()
                .filter(each -> each.task.isStale())
                .sorted(Comparator.comparingLong(each -> each.task.index))
                .toList()
                .stream()
                .map(this::remove)
                .toList();
    }

    private Task remove(Waiting one) {
        waiting.remove(one.task.index);
        bytes -= one.bytes;
        return one.task;
    }
}
