package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.TaskId;
import dev.hypha.core.internal.caller.CallerState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Counts how the children of a call have ended. The lock of its [Family] guards it.
final class ChildCounts {
    private long spawned;
    private long succeeded;
    private long failed;
    private @Nullable TaskId lastFailed;

    void spawned() {
        spawned++;
    }

    void ended(SpawnedCall<?> child) {
        @Nullable Failure failure = child.failureNow();
        if (failure == null) {
            succeeded++;
        } else if (!(failure instanceof Failure.Cancelled)) {
            failed++;
            lastFailed = child.id();
        }
    }

    /// @param unfinished the children that have not ended; all others that are not counted were cancelled
    FanOut with(List<SpawnedCall<?>> unfinished, int attempt) {
        int running = (int) unfinished.stream()
                .filter(child -> CallerState.mayRun(child.state()))
                .count();
        return new FanOut(
                attempt,
                succeeded,
                failed,
                spawned - succeeded - failed - unfinished.size(),
                running,
                unfinished.size() - running,
                Optional.ofNullable(lastFailed));
    }
}
