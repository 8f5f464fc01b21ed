package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.TaskId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Counts how the children of a call have ended. The lock of its [Children] guards it.
final class ChildCounts {
    private long spawned;
    private long succeeded;
    private long failed;
    private @Nullable TaskId lastFailed;

    void spawned() {
        spawned++;
    }

    void ended(ChildCall<?> child) {
        @Nullable Failure failure = child.failureNow();
        if (failure == null) {
            succeeded++;
        } else if (!(failure instanceof Failure.Cancelled)) {
            failed++;
            lastFailed = child.id();
        }
    }

    /// @param unfinished the children that have not ended; all others that are not counted were cancelled
    FanOut with(List<ChildCall<?>> unfinished, int attempt) {
        int running =
                (int) unfinished.stream().filter(child -> !child.waitsToStart()).count();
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
