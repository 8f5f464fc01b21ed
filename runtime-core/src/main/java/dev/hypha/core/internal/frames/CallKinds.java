package dev.hypha.core.internal.frames;

import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.spi.StableHash;
import org.jspecify.annotations.Nullable;

/// The id of a BACKLOG frame of `docs/protocol.md`. Calls of one kind start in their order, so while one of them waits,
/// the later ones could not start either.
public final class CallKinds {
    private CallKinds() {}

    /// Returns the kind of a call.
    ///
    /// @param hasCallers whether its SPAWN has callers, as that of a nested call does
    /// @param place that of its SPAWN. The calls of a backlog may wait for parents that wait for deeper ones
    public static long of(long function, int priority, Demands demands, boolean hasCallers, @Nullable TreePlace place) {
        long kind = function
                + (place == null ? 0 : (long) place.depth() << Integer.SIZE)
                + 4L * priority
                + (demands.rejecting() && !demands.resources().isEmpty() ? 2 : 0)
                + (hasCallers ? 1 : 0);
        for (String resource : demands.resources().keySet()) {
            kind += StableHash.of(resource);
        }
        return kind;
    }
}
