package dev.hypha.core.internal.bridge;

import java.util.Optional;

/// An input of a scope that belongs to another [Batch] than the scope's own, as that of a step does.
public interface BatchInput {
    /// For the call that is spawned next; empty if the node shows no batches.
    Optional<BatchCall> batchCall();
}
