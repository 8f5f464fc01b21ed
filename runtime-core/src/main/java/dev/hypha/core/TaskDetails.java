package dev.hypha.core;

import dev.hypha.TaskId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        static final Kin NONE = new Kin(Optional.empty(), List.of(), 0);

        /// Copies the list.
        public Kin {
            children = List.copyOf(children);
        }

        Kin of(Optional<TaskId> known) {
            return new Kin(known, children, childrenTotal);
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

    /// Combines the data that both kinds of executions have with those of one kind.
    static TaskDetails of(Execution call, boolean detached, Optional<TaskId> parent, Checkpoints checkpoints) {
        return new TaskDetails(
                TaskInfo.of(call),
                new Terms(
                        call.priority(),
                        Optional.of(call.timeout()).filter(had -> !had.isZero()),
                        call.remaining(),
                        detached,
                        call.demands().resources()),
                call.kin().of(parent),
                call.callerIdentities(),
                checkpoints);
    }
}
