/// The part of a node that keeps state: its replicas, the founding of a cluster, and the moving of groups.
/// [Founding] and [GroupPlacement] decide without clock or network; [ClusterServer] and [GroupRebalancer] act.
@NullMarked
package dev.hypha.coordination.internal.server;

import org.jspecify.annotations.NullMarked;
