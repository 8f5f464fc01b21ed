package dev.hypha.spring;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterRuntime;
import java.util.Optional;

/// The runtime of a Spring application. Any bean may inject it, including one that has functions.
///
/// The node starts after all singletons exist. Before that, the methods that need it throw an
/// [IllegalStateException]. All methods may be called from any thread. Only the starter implements this interface.
public interface HyphaRuntime extends DistributedRuntime {
    /// The lifecycle phase of the node. It is below those of web servers, message listeners and Spring's executors,
    /// so the node starts before them and drains after their last work.
    int PHASE = Integer.MAX_VALUE / 2 - 1024;

    /// The node itself, for its view of the cluster, its labels and its operator.
    ///
    /// @return empty in mode `local`
    Optional<ClusterRuntime> cluster();

    /// Explains why the application should get no new work. It does not use the network, and works before the
    /// start.
    ///
    /// @return a text for people, or empty if the node is ready
    Optional<String> whyNotReady();
}
