package dev.hypha.spring.internal;

import dev.hypha.DistributedRuntime;

/// Starts the application's node: from the properties, or as the client of a test's cluster.
@FunctionalInterface
public interface NodeLauncher {
    /// Called when all singletons exist. The caller closes the runtime.
    DistributedRuntime launch();
}
