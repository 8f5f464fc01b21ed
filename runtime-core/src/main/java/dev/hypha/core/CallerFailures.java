package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.core.internal.inspection.FairRing;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.OutcomeKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node's bounded memory of the calls that it has spawned, and that have failed for good. Only the caller knows that
/// no further attempt follows, and only it learns of a call that was lost or has found no node. Thread-safe.
final class CallerFailures implements FailureRecorder {
    private static final TaskInfo.Times UNKNOWN_TIMES = new TaskInfo.Times(Duration.ZERO, Duration.ZERO);

    private final FairRing<EndedTask> calls = new FairRing<>(TaskHistory.RING_SIZE);
    private final Map<String, Long> dropped = new HashMap<>();
    private final Map<String, FailureCounts> unseen = new HashMap<>();
    private final NodeId caller;
    private volatile boolean isKept;

    CallerFailures(NodeId caller) {
        this.caller = caller;
    }

    void keep() {
        isKept = true;
    }

    @Override
    public void failed(JoinHandle<?> handle, int attempt, NodeId last, Failure failure) {
        Call<?> call = handle.call();
        String function = call.function().name();
        if (!isKept
                || !EndedTask.isFailure(OutcomeKind.of(failure))
                || MissingInput.isCauseOf(failure) // its pipeline spawns it again
                || FunctionNames.isInternal(function)) {
            return;
        }
        NodeId node = switch (failure) {
            case Failure.Threw threw -> threw.node();
            case Failure.Lost lost -> lost.node();
            default -> last;
        };
        add(
                new EndedTask(
                        handle.id(),
                        function,
                        call.name(),
                        attempt,
                        new TaskInfo.Place(node, caller),
                        UNKNOWN_TIMES,
                        EndedTask.Ending.of(failure)),
                isSeenByCallee(failure));
    }

    private static boolean isSeenByCallee(Failure failure) {
        return switch (failure) {
            case Failure.Threw _, Failure.Evicted _ -> true;
            case Failure.TimedOut late -> late.phase() != Failure.TimedOut.Phase.PLACING;
            default -> false;
        };
    }

    private synchronized void add(EndedTask call, boolean isSeenByCallee) {
        if (!isSeenByCallee) {
            unseen.computeIfAbsent(call.function(), _ -> new FailureCounts()).add(call);
        }
        @Nullable EndedTask oldest = calls.add(call.function(), call);
        if (oldest != null) {
            dropped.merge(oldest.function(), 1L, Long::sum);
        }
    }

    private synchronized List<EndedTask> all() {
        List<EndedTask> all = new ArrayList<>();
        calls.copyTo(all);
        return all;
    }

    EndedTasks find(EndedQuery query) {
        List<EndedTask> all;
        long notKept;
        synchronized (this) {
            all = all();
            notKept = dropped.entrySet().stream()
                    .filter(each -> each.getKey().contains(query.function()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
        return query.select(all.stream(), notKept);
    }

    Optional<EndedTask> find(TaskId id) {
        return all().stream().filter(call -> call.id().equals(id)).findAny();
    }

    /// Summarizes, by function, the failures that no callee has recorded as those of an attempt.
    synchronized Map<String, FunctionActivity.Ended> unseen() {
        Map<String, FunctionActivity.Ended> functions = new HashMap<>();
        unseen.forEach((name, counts) -> functions.put(name, counts.summary(Optional.empty())));
        return functions;
    }
}
