package dev.hypha.testkit;

import dev.hypha.NodeId;
import dev.hypha.discovery.Discovery;
import java.io.IOException;

/// A source for [DiscoveryContract], either real or as realistic as possible.
public interface DiscoveryFixture extends AutoCloseable {
    /// Creates a discovery that uses the source, with short timeouts for tests.
    ///
    /// @return a new discovery, which has not been started
    Discovery discovery();

    /// Makes a node known to the source, by an announcement of the node if the source works in this way.
    ///
    /// @param cluster its cluster; several clusters are used only if [#tellsClusters]
    /// @param node its name
    /// @param endpoint the endpoint at which it listens
    /// @throws Exception if this fails
    void appear(String cluster, NodeId node, String endpoint) throws Exception;

    /// Makes the source forget a node.
    ///
    /// @param node its name
    /// @throws Exception if this fails
    void vanish(NodeId node) throws Exception;

    /// Makes the source unreachable. Nodes may still be added and removed in the meantime.
    ///
    /// @throws Exception if this fails
    void interrupt() throws Exception;

    /// Makes the source reachable again, with the nodes that it knows.
    ///
    /// @throws Exception if this fails
    void restore() throws Exception;

    /// Whether nodes can appear and vanish.
    ///
    /// @return false if the nodes are fixed; then [#appear] is called only before the first [#discovery]
    default boolean changes() {
        return true;
    }

    /// Whether the source can become unreachable.
    ///
    /// @return true if [#interrupt] and [#restore] have an effect
    default boolean fails() {
        return true;
    }

    /// Whether the source knows the cluster of a node.
    ///
    /// @return true if a discovery must not find nodes of other clusters
    default boolean tellsClusters() {
        return false;
    }

    /// Whether a node announces itself.
    ///
    /// @return true if a started discovery with endpoints is found by others until it is closed
    default boolean announces() {
        return false;
    }

    @Override
    void close() throws IOException;
}
