package dev.hypha.core.internal.frames;

import dev.hypha.spi.StableHash;

/// The id of a BACKLOG frame of `docs/protocol.md`. Calls of one kind start in their order, so while one of them waits,
/// the later ones could not start either.
public final class CallKinds {
    private CallKinds() {}

    /// Returns the kind of a call.
    ///
    /// @param hasCallers whether its SPAWN has callers, as that of a nested call does
    public static long of(long function, int priority, Demands demands, boolean hasCallers) {
        long kind = function
                + 4L * priority
                + (demands.rejecting() && !demands.resources().isEmpty() ? 2 : 0)
                + (hasCallers ? 1 : 0);
        for (String resource : demands.resources().keySet()) {
            kind += StableHash.of(resource);
        }
        return kind;
    }
}
