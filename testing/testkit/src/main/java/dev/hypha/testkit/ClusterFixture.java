package dev.hypha.testkit;

import dev.hypha.DistributedRuntime;
import dev.hypha.DrainReport;
import dev.hypha.NodeId;
import java.util.List;

/// A running cluster for the contract suites. All of its nodes are in this JVM, so that functions can report to the
/// test through a [Probe].
public interface ClusterFixture extends AutoCloseable {
    /// The runtime with which the tests spawn calls. It does not run calls itself, unless it is the only node.
    ///
    /// @return the caller's runtime
    DistributedRuntime caller();

    /// The nodes that run calls.
    ///
    /// @return their names, in order; never empty
    List<NodeId> workers();

    /// Ends a worker at once, as if its process had died.
    ///
    /// @param worker its name
    void kill(NodeId worker);

    /// Drains a worker, and waits until it has left the cluster.
    ///
    /// @param worker its name
    /// @return what happened to its calls
    /// @throws InterruptedException if interrupted while waiting
    DrainReport drain(NodeId worker) throws InterruptedException;

    /// Ends the caller at once, as if its process had died.
    void killCaller();

    @Override
    void close();
}
