package dev.hypha.core.internal.children;

import java.io.IOException;

/// Children that can replace each other. Equal by identity.
///
/// @param <C> their class
public interface ChildKind<C extends ChildProcess> {
    /// The resident memory beyond which a child is killed, and that it takes of its pool's budget.
    long memoryBytes();

    /// How many children there may be now, at least 1. Must not block.
    int childrenMax();

    /// Starts a process, and does not wait until it is ready.
    C start() throws IOException;
}
