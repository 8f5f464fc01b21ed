package dev.hypha.testkit.cluster;

import dev.hypha.cluster.ClusterRuntimeBuilder;

/// Configures the nodes of a [TestCluster] for a test: labels, taints, bound objects and other settings.
@FunctionalInterface
public interface ClusterSetup {
    /// Changes a node before it starts. Called again when the node restarts.
    ///
    /// @param name the node's name: `node-1` and so on, or `client`
    /// @param node its builder. The cluster sets the name, the address, the peers and the transport, and they
    ///     cannot be changed. The times of the membership are shorter than usual and may be changed
    void configure(String name, ClusterRuntimeBuilder node);

    /// Changes nothing.
    final class None implements ClusterSetup {
        /// Called by [ClusterTest].
        public None() {}

        @Override
        public void configure(String name, ClusterRuntimeBuilder node) {}
    }
}
