package dev.hypha.discovery;

import dev.hypha.NodeId;
import dev.hypha.transport.Endpoint;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One way to find the endpoints of other nodes.
///
/// It only finds candidates: it may miss live nodes and still contain dead ones, so it does not decide which nodes
/// are members, or dead. If the source is not available, at the start or later, the discovery continues: it reports
/// the problem, keeps the last known set, and tries again after a wait that grows and has jitter.
///
/// ```java
/// try (Discovery discovery = Discovery.fixed(List.of("tcp://10.0.0.1:7100", "tcp://10.0.0.2:7100"))) {
///     discovery.start(self, listener);
///     ...
/// }
/// ```
///
/// Tests of further implementations inherit `DiscoveryContract` of `testkit`.
public interface Discovery extends AutoCloseable {
    /// Creates a discovery with a list that never changes. It does not announce this node.
    ///
    /// @param endpoints the endpoints as in a configuration; duplicates are ignored
    /// @return the discovery, not yet started
    /// @throws IllegalArgumentException if one is not a valid endpoint, with its text
    static Discovery fixed(Collection<String> endpoints) {
        return new FixedDiscovery(endpoints);
    }

    /// Starts to look for nodes, and announces this node if the source supports it. Returns without waiting for the
    /// source.
    ///
    /// @param self this node; the results do not contain it, because it is recognized by name or endpoint
    /// @param listener receives the results, on threads of this object
    /// @throws IllegalStateException if this discovery was started before, or is closed
    void start(Self self, Listener listener);

    /// Withdraws the announcement, and stops. The listener is not called after this method has returned. If the
    /// listener itself calls this method, it returns immediately, and the current call of the listener is the
    /// last one. Closing again does nothing.
    @Override
    void close();

    /// The node that uses the discovery, with the data for its announcement.
    ///
    /// @param cluster the name of its cluster; nodes of other clusters are ignored if the source contains the
    ///     cluster's name
    /// @param node its name
    /// @param endpoints where it listens, as in a configuration; empty for a client, which is not announced
    record Self(String cluster, NodeId node, List<String> endpoints) {
        /// Checks that the cluster has a name and that the endpoints are valid.
        public Self {
            if (cluster.isBlank()) {
                throw new IllegalArgumentException("the name of a cluster must not be empty");
            }
            endpoints = List.copyOf(endpoints);
            endpoints.forEach(Endpoint::parse);
        }
    }

    /// An endpoint at which a node may be reachable.
    ///
    /// @param endpoint the endpoint as in a configuration: `tcp://host:port`
    /// @param node its name if the source contains it; it is unproven until the node has been authenticated
    /// @param source the discovery that found it, such as `dns+srv:_hypha._tcp.example.org`
    record Candidate(String endpoint, Optional<NodeId> node, String source) {
        /// Checks the endpoint.
        public Candidate {
            Endpoint.parse(endpoint);
        }
    }

    /// Receives the results. Its methods are called one at a time, from any thread, and should return soon.
    /// Exceptions that they throw are logged and otherwise ignored.
    interface Listener {
        /// Called when the source has answered for the first time, or with another result than before.
        ///
        /// @param all the complete current result, the best first if the source ranks them; it cannot be
        ///     changed
        void found(Set<Candidate> all);

        /// Called when there is a problem. The discovery tries again by itself. It reports the same problem
        /// again only if the source has answered in between.
        ///
        /// @param problem the problem, its source, and the remedy
        void failed(DiscoveryProblem problem);
    }
}
