package dev.hypha.core.internal.children;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Children that can replace each other. Equal by identity.
///
/// @param <C> their class
public interface ChildKind<C extends ChildProcess> {
    /// The resident memory beyond which a child is killed, and that it takes of its pool's budget.
    long memoryBytes();

    /// How many children its [#family] may have, at least 1. Must not block.
    int childrenMax();

    /// Is equal for kinds that share one [#childrenMax].
    default Object family() {
        return this;
    }

    /// The named resources of which each child keeps units for its whole life.
    default List<KeptResource> keeps() {
        return List.of();
    }

    /// Starts a process, and does not wait until it is ready.
    ///
    /// @param units those of [#keeps], which no other child has
    C start(Map<String, List<Integer>> units) throws IOException;
}
