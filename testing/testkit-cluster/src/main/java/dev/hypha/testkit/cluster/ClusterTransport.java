package dev.hypha.testkit.cluster;

/// The transport between the nodes of a [TestCluster].
public enum ClusterTransport {
    /// TCP on the loopback interface.
    TCP,
    /// Unix domain sockets in a temporary directory.
    UNIX
}
