package dev.hypha.durable.internal.store;

import java.util.function.Consumer;

/// The store as one transaction sees it.
///
/// @param afterCommit runs an action when others can see what was written
public record Transaction(DurableStore store, Consumer<Runnable> afterCommit) {
    /// Each request commits by itself.
    public static Transaction none(DurableStore store) {
        return new Transaction(store, Runnable::run);
    }
}
