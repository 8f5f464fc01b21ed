/// The engine `raft`, on Apache Ratis. Programs only need it on the class path of the nodes that keep state.
///
/// Ratis elects leaders, replicates logs and installs snapshots, over gRPC. Clients and operators never use its port:
/// they reach a leader over the cluster's own connections, under its policy.
@NullMarked
package dev.hypha.coordination.ratis;

import org.jspecify.annotations.NullMarked;
