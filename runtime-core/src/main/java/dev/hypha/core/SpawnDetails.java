package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.core.internal.caller.SpawnExtras;
import java.util.List;
import java.util.Optional;

/// The data of a task on the node that spawned it.
///
/// @param id the task
/// @param function the function's name
/// @param target the node of the current attempt; empty between attempts
/// @param attempts the attempts of the task, and how they ended
/// @param parent the task that spawned it; empty if the node's own program did
/// @param checkpointBytes the size of the checkpoint from which the next attempt would continue, if there is one
public record SpawnDetails(
        TaskId id,
        String function,
        Optional<NodeId> target,
        Attempts attempts,
        Optional<TaskId> parent,
        Optional<Integer> checkpointBytes) {
    /// A task's attempts.
    ///
    /// @param present the number of the current attempt, from 1
    /// @param max the maximum number of attempts; those that only moved from a draining node do not count
    /// @param moves how often the task moved
    /// @param lostNodes the nodes that were lost with it since it last made progress by a checkpoint
    /// @param last how the last attempt ended that may have run
    public record Attempts(int present, int max, int moves, List<NodeId> lostNodes, Optional<String> last) {
        /// Copies the list.
        public Attempts {
            lostNodes = List.copyOf(lostNodes);
        }
    }

    static SpawnDetails of(SpawnedCall<?> call) {
        SpawnExtras more = call.known();
        return new SpawnDetails(
                call.id(),
                call.call().function().name(),
                Optional.ofNullable(call.target())
                        .map(at -> at instanceof CallerLink link
                                ? link.peerId()
                                : call.node().id()),
                new Attempts(
                        more.history().attempt(),
                        call.call().options().retry().attempts(),
                        more.history().moves(),
                        more.history().lostNodes(),
                        Optional.ofNullable(more.history().lastRun()).map(Failure::message)),
                call.parent(),
                more.checkpointBytes());
    }
}
