/// Clusters with simulated faults, for tests of applications and of Hypha itself.
///
/// Start at [ClusterTest] for a JUnit test, or at [TestCluster] without JUnit. The nodes are real: they listen on
/// sockets of this machine and speak the protocol. Between them is a [FaultyNetwork] with a proxy for each direction
/// of each pair. [Faults] control what the proxies do to the bytes.
@NullMarked
package dev.hypha.testkit.cluster;

import org.jspecify.annotations.NullMarked;
