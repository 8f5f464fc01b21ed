package dev.hypha.core;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;

/// A part of a node that another of Hypha's artifacts provides, such as coordination. It starts with the node if
/// the configuration has a section of its name, and otherwise on first use. Not for applications.
public interface NodeService {

    /// Reports that the runtime has started. Only called for a service that is configured.
    ///
    /// @param runtime the runtime as its program sees it
    default void ready(DistributedRuntime runtime) {}

    /// Receives a message from the same service on another node. Called on an event loop, so it must not block.
    ///
    /// @param from the authenticated sender
    /// @param message untrusted bytes; empty if the other node reports that it does not have this service
    default void received(PeerInfo from, byte[] message) {}

    /// Reports that a connection to a node was opened or closed. Messages may have been lost, and the node may
    /// have restarted. Called on an event loop.
    ///
    /// @param peer the node
    default void connectionsChanged(NodeId peer) {}

    /// Called when an operator declares a node gone.
    ///
    /// @param other that node
    /// @return whether the service has counted on it
    default boolean declareGone(NodeId other) {
        return false;
    }

    /// Hands over its work. Called after the node has drained, while its connections are still open.
    void leave();

    /// The same for a service whose users have work to finish.
    ///
    /// @param timeout what is left of the drain, for which the service may wait
    default void leave(Duration timeout) {
        leave();
    }

    /// Releases all resources without notifying other nodes. Called once, also for a node that is killed.
    void stop();

    /// Creates the service of each node. Listed in `META-INF/services`.
    interface Provider {
        /// The name of the service, and of its section in the configuration.
        ///
        /// @return such as `coordination`
        String name();

        /// Starts the service.
        ///
        /// @param node its access to the node
        /// @return the service
        NodeService start(NodeServices node);
    }
}
