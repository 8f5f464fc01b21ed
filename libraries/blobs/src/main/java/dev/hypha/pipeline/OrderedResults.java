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

    /// A generous figure for what the runtime holds for a call until it has ended, beside its arguments.
    private static final int RUNNING_CALL_BYTES = 2000;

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

    private final long waitingBytesMax;
    private final long allBytesMax;
    private final Map<Long, Waiting> waiting = new HashMap<>();
    private long next;
    private long waitingBytes;
    private long runningBytes;
    private long runningInputs;
    private long argumentBytes;
    private long resultBytesPerInput;
    private boolean hasMeasuredResult;
    private boolean hasReaders;
    private boolean isCommitted;

    /// Lets an eighth of the heap wait for a slow call. With the running calls and their results, that may take a third
    /// of the free heap.
    ///
    /// @param takenBytes may include garbage, so half of the heap always counts as free. It must not decide when
    ///     results are committed, because a step would then survive a loss only by chance
    OrderedResults(long heapBytes, long takenBytes) {
        waitingBytesMax = heapBytes / 8;
        allBytesMax = Math.max(heapBytes - takenBytes, heapBytes / 2) / 3;
    }

    /// Whether a further input may begin.
    boolean hasRoom() {
        long allBytes = waitingBytes + runningBytes + runningInputs * resultBytesPerInput;
        return runningInputs == 0 || (waitingBytes < waitingBytesMax && allBytes < allBytesMax);
    }

    boolean hasMeasuredResult() {
        return hasMeasuredResult;
    }

    /// Takes note of a task before its call is spawned.
    void begin(Task task) {
        long arguments = argumentBytes;
        if (isSample(task)) {
            arguments = ObjectSizes.estimate(task.call.arguments());
            argumentBytes = recent(argumentBytes, arguments);
        }
        task.runningBytes = RUNNING_CALL_BYTES + arguments;
        countAsRunning(task);
    }

    private void countAsRunning(Task task) {
        runningBytes += task.runningBytes;
        runningInputs += task.position.count();
    }

    private static boolean isSample(Task task) {
        return task.index % CALLS_PER_SAMPLE == 0 || task.position.count() > 1;
    }

    /// Follows a larger size at once, and a smaller one slowly.
    private static long recent(long before, long now) {
        return Math.max(now, before - before / CALLS_PER_SAMPLE);
    }

    void add(Task task, Outcome<Object> outcome) {
        runningBytes -= task.runningBytes;
        runningInputs -= task.position.count();
        hasReaders |= task.readsBuckets();
        boolean waits = task.index != next || (task.readsBuckets() && !isCommitted);
        long size = TASK_BYTES;
        if (outcome instanceof Outcome.Success<Object>(var value) && (waits || isSample(task))) {
            long estimate = ObjectSizes.estimate(value);
            resultBytesPerInput = recent(resultBytesPerInput, Math.ceilDiv(estimate, task.position.count()));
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
        waitingBytes += size;
    }

    /// Whether the results of readers have no room left to wait for the end of their step.
    boolean mustCommit() {
        return hasReaders && !isCommitted && waitingBytes >= waitingBytesMax;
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
        for (Task each : stale) {
            remove(each.index);
            countAsRunning(each);
        }
        return stale;
    }

    private void remove(long index) {
        waitingBytes -= Objects.requireNonNull(waiting.remove(index)).bytes;
    }
}
