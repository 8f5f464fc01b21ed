package dev.hypha.console.internal.cluster;

import dev.hypha.TaskId;
import dev.hypha.core.TaskDetails;
import dev.hypha.core.TaskInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A task and its unfinished descendants, on whichever nodes they are.
///
/// @param calls the task first, and each child after its parent
/// @param deepestRunning the descendant that the task most likely waits for: the deepest one that runs, the oldest of
///     equals; if none runs, the deepest one in any state
record CallTree(List<TreeCall> calls, Optional<TaskId> deepestRunning, List<Unanswered> unanswered) {
    /// Each call costs a question to all nodes, so wide trees are cut. Deep ones are followed.
    private static final int WIDTH_MAX = 12;

    private static final int CALLS_MAX = 48;
    private static final int DEPTH_MAX = 64;

    /// @param childrenNotShown its unfinished children that are beyond the limits, or on no node that answered
    record TreeCall(int depth, LiveAttempt task, int childrenNotShown) {}

    static CallTree of(TaskId root, Inquiry inquiry) throws InterruptedException {
        Map<TaskId, TaskDetails> found = collect(root, inquiry);
        List<TreeCall> calls = new ArrayList<>();
        add(
                Optional.ofNullable(found.get(root)).orElseThrow(() -> inquiry.notLive(root)),
                0,
                found,
                inquiry.names(found.keySet()),
                calls);
        UnaryOperator<LiveAttempt> withUse = inquiry.processorUses(found.keySet());
        calls.replaceAll(call -> new TreeCall(call.depth(), withUse.apply(call.task()), call.childrenNotShown()));
        Optional<TaskId> deepest = calls.stream()
                .skip(1)
                .max(Comparator.comparing((TreeCall call) -> call.task().state() == TaskInfo.State.RUNNING)
                        .thenComparingInt(TreeCall::depth)
                        .thenComparing(call -> call.task().ageSeconds()))
                .map(call -> call.task().id());
        return new CallTree(calls, deepest, inquiry.unanswered());
    }

    private static Map<TaskId, TaskDetails> collect(TaskId root, Inquiry inquiry) throws InterruptedException {
        Map<TaskId, TaskDetails> found = new HashMap<>();
        List<TaskId> level = List.of(root);
        for (int depth = 0; depth <= DEPTH_MAX && !level.isEmpty(); depth++) {
            List<TaskId> next = new ArrayList<>();
            for (TaskId id : level) {
                TaskEvidence.live(inquiry.ask(operator -> operator.describe(id)).values())
                        .ifPresent(details -> {
                            found.put(id, details);
                            next.addAll(children(details));
                        });
            }
            level = next.stream()
                    .limit(found.size() < CALLS_MAX ? WIDTH_MAX : 1)
                    .toList();
        }
        return found;
    }

    private static List<TaskId> children(TaskDetails parent) {
        return parent.kin().children().stream()
                .map(TaskDetails.Child::id)
                .sorted(Comparator.comparingLong(TaskId::sequence))
                .toList();
    }

    private static void add(
            TaskDetails call,
            int depth,
            Map<TaskId, TaskDetails> found,
            Map<TaskId, String> names,
            List<TreeCall> calls) {
        List<TaskDetails> children =
                children(call).stream().map(found::get).filter(Objects::nonNull).toList();
        calls.add(new TreeCall(
                depth,
                LiveAttempt.of(
                        call.task(), Optional.ofNullable(names.get(call.task().id()))),
                call.kin().childrenTotal() - children.size()));
        children.forEach(child -> add(child, depth + 1, found, names, calls));
    }
}
