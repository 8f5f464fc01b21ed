package dev.hypha.core.internal.caller;

import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.scheduling.TreePlace;
import org.jspecify.annotations.Nullable;

/// What a call takes over from the code that spawns it.
///
/// @param callers the identities on whose behalf the call is made; null for those of its parent
/// @param detachedFrom the task that has detached the call, if any
/// @param place its place if it is detached
/// @param priority applies if the call has none of its own
/// @param callerContext what it takes from the thread
public record SpawnContext(
        @Nullable Callers callers,
        @Nullable TaskId detachedFrom,
        @Nullable TreePlace place,
        int priority,
        CallerContext callerContext) {
    static final SpawnContext NONE = new SpawnContext(null, null, null, 0, CallerContext.NONE);
}
