package dev.hypha.pipeline;

import dev.hypha.Outcome;
import dev.hypha.blobs.internal.kept.ObjectSizes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Hands the outcomes of a step on in the order of their inputs, and limits the memory that they take on their way.
///
/// One whose call has read buckets waits until [#commit], and so do all after it. Until then, the buckets may come out
/// differently, and the call then runs again.
final class OrderedResults {
    /// What a task takes beside its input and its result.
    private static final int TASK_BYTES = 500;

    /// Of the calls for single inputs, one in so many is measured.
    private static final int CALLS_PER_SAMPLE = 16;

    /// An outcome, without the arguments of its call unless it needs them.
    ///
    /// @param task null after a success that read no buckets
    record Ended(
            @Nullable Object input,
            Outcome<Object> outcome,
            @Nullable Recipe recipe,
            @Nullable Task task) {}

    private record Waiting(Ended ended, long bytes) {}

    private final long bytesMax;
    private final Map<Long, Waiting> waiting = new HashMap<>();
    private long next;
    private long bytes;
    private long argumentBytes;
    private long resultBytes;
    private boolean hasMeasuredResult;
    private boolean hasReaders;
    private boolean isCommitted;

    /// @param bytesMax what may wait for a slow call. The arguments and results of running calls may take twice as much
    OrderedResults(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Whether a further input may begin.
    ///
    /// @param running the calls whose outcomes have not been added
    boolean hasRoom(int running) {
        return running == 0 || (bytes < bytesMax && running * (argumentBytes + resultBytes) < 2 * bytesMax);
    }

    boolean hasMeasuredResult() {
        return hasMeasuredResult;
    }

    /// Takes note of a task before its call is spawned.
    void begin(Task task) {
        if (isSample(task)) {
            argumentBytes = recent(argumentBytes, ObjectSizes.estimate(task.call.arguments()));
        }
    }

    private static boolean isSample(Task task) {
        return task.index % CALLS_PER_SAMPLE == 0 || task.position.count() > 1;
    }

    /// Follows a larger size at once, and a smaller one slowly.
    private static long recent(long before, long now) {
        return Math.max(now, before - before / CALLS_PER_SAMPLE);
    }

    void add(Task task, Outcome<Object> outcome) {
        hasReaders |= task.readsBuckets();
        boolean waits = task.index != next || (task.readsBuckets() && !isCommitted);
        long size = TASK_BYTES;
        if (outcome instanceof Outcome.Success<Object>(var value) && (waits || isSample(task))) {
            long estimate = ObjectSizes.estimate(value);
            resultBytes = recent(resultBytes, estimate);
            hasMeasuredResult = true;
            size += estimate;
        }
        boolean keepsCall = task.readsBuckets() || outcome instanceof Outcome.Failed;
        if (waits) {
            // An input may lead to much that its program keeps anyway, and an argument may be that of all calls.
            long arguments = ObjectSizes.estimate(task.call.arguments());
            size += arguments < TASK_BYTES ? 0 : Math.min(arguments, ObjectSizes.estimate(task.input));
        }
        waiting.put(
                task.index, new Waiting(new Ended(task.input, outcome, task.recipe, keepsCall ? task : null), size));
        bytes += size;
    }

    /// Whether the results of readers have no room left to wait for the end of their step.
    boolean mustCommit() {
        return hasReaders && !isCommitted && bytes >= bytesMax;
    }

    /// Lets the results of readers go on from now.
    void commit() {
        isCommitted = true;
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /// Takes the outcome that is next in order, if it has come and may be handed on.
    Optional<Ended> poll() {
        @Nullable Waiting first = waiting.get(next);
        if (first == null || (!isCommitted && first.ended.task != null && first.ended.task.readsBuckets())) {
            return Optional.empty();
        }
        remove(next++);
        return Optional.of(first.ended);
    }

    /// Takes out the tasks that must run again.
    List<Task> takeStale() {
        List<Task> stale = waiting.values().stream()
                .flatMap(each -> Stream.ofNullable(each.ended.task))
                .filter(Task::isStale)
                .sorted(Comparator.comparingLong(each -> each.index))
                .toList();
        stale.forEach(each -> remove(each.index));
        return stale;
    }

    private void remove(long index) {
        bytes -= Objects.requireNonNull(waiting.remove(index)).bytes;
    }
}
