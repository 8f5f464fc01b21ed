package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.Batch;

/// One step of a program on one worker.
@FunctionalInterface
public interface Operator {
    /// Handles a batch, which is not empty.
    void accept(Batch batch);
}
