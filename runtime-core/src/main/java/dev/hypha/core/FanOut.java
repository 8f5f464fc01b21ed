package dev.hypha.core;

import dev.hypha.TaskId;
import java.util.Optional;

/// The calls that one attempt of a task has spawned, by their state. It counts neither detached calls, nor the
/// inputs of a scope that its window still holds back. A call with several attempts counts once.
///
/// @param attempt the attempt of the parent, from 1
/// @param succeeded the calls that have returned a result
/// @param failed the calls that have ended with any other outcome than a result or a cancellation
/// @param cancelled the calls that were cancelled, also by the end of the parent
/// @param running the calls whose functions run, including those that wait for calls of their own
/// @param queued the calls that wait for a node, a slot, resources or their next attempt
/// @param lastFailed the latest of the failed calls
public record FanOut(
        int attempt,
        long succeeded,
        long failed,
        long cancelled,
        int running,
        int queued,
        Optional<TaskId> lastFailed) {
    /// The number of all calls that were spawned so far.
    ///
    /// @return the sum of the five numbers
    public long total() {
        return succeeded + failed + cancelled + running + queued;
    }
}
