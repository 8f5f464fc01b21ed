package dev.hypha.spring;

import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.local.LocalRuntimeBuilder;

/// A bean that sets what no property can. Customizers run in their `@Order`, after properties and beans were applied.
@FunctionalInterface
public interface HyphaCustomizer {
    /// Changes the node in mode `cluster`, before it starts.
    ///
    /// @param node its builder
    void customize(ClusterRuntimeBuilder node);

    /// Changes the runtime in mode `local`, before it starts.
    ///
    /// @param runtime its builder
    default void customizeLocal(LocalRuntimeBuilder runtime) {}
}
