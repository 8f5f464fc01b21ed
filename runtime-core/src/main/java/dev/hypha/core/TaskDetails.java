package dev.hypha.core;

import dev.hypha.TaskId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The data of a task on the node where it runs or waits. It does not contain arguments, results or keys.
///
/// @param task the data that is also shown in lists
/// @param terms the options with which it was spawned
/// @param kin its parent and its children
/// @param callerIdentities the identities on whose behalf it runs: first the one that began the chain of calls, last
///     the one that has sent the call here
/// @param checkpoints whether it has started from a checkpoint, and whether it has made one
public record TaskDetails(TaskInfo task, Terms terms, Kin kin, List<String> callerIdentities, Checkpoints checkpoints) {
    /// Copies the list.
    public TaskDetails {
        callerIdentities = List.copyOf(callerIdentities);
    }

    /// The options with which a task was spawned.
    ///
    /// @param priority from -128 to 127; higher ones leave the queue first
    /// @param timeout the time limit that it had when it arrived here
    /// @param remaining the time that is left of it
    /// @param detached whether it continues without the task that spawned it
    /// @param resources the amounts of named resources that it holds, or waits for
    public record Terms(
            int priority,
            Optional<Duration> timeout,
            Optional<Duration> remaining,
            boolean detached,
            Map<String, Long> resources) {
        /// Copies the map.
        public Terms {
            resources = Map.copyOf(resources);
        }
    }

    /// The parent and the children of a task.
    ///
    /// @param parent the task that spawned it, if this node knows it
    /// @param children the unfinished calls that it has spawned, at most a hundred
    /// @param childrenTotal the number of all unfinished calls that it has spawned
    public record Kin(Optional<TaskId> parent, List<Child> children, int childrenTotal) {

        /// Copies the list.
        public Kin {
            children = List.copyOf(children);
        }

        static Kin of(Execution call) {
            @Nullable Family members = call.familyOrNull();
            List<ChildCall<?>> all =
                    members == null ? List.of() : members.children().all();
            List<Child> oldest = all.stream() // they are last, and may be stuck
                    .skip(Math.max(0, all.size() - Children.CHILDREN_LISTED_MAX))
                    .map(each -> new Child(each.id(), each.call().function().name()))
                    .toList();
            return new Kin(call.parentId(), oldest, all.size());
        }
    }

    /// A call that a task has spawned.
    ///
    /// @param id the id of its task
    /// @param function the function's name
    public record Child(TaskId id, String function) {}

    /// The checkpoints of a task.
    ///
    /// @param resumed whether it has started from a checkpoint of an earlier attempt
    /// @param made whether it has made a checkpoint
    public record Checkpoints(boolean resumed, boolean made) {}

    static TaskDetails of(Execution call) {
        return new TaskDetails(
                TaskInfo.of(call),
                new Terms(
                        call.priority(),
                        Optional.of(call.timeout()).filter(had -> !had.isZero()),
                        call.remaining(),
                        call.detached(),
                        call.demands().resources()),
                Kin.of(call),
                call.callerIdentities(),
                new Checkpoints(call.kept() != null, call.hasCheckpoint()));
    }
}
