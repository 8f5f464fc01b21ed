package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;

/// Gives the started node its store of durable calls. Tests replace it.
@FunctionalInterface
public interface DurableLauncher {
    /// Returns the durable calls of the node.
    Durable launch();
}
