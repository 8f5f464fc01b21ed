/// A job on the nodes of a cluster: the [DriverTask] gets slots from the master, and runs each [WorkerTask] as a call.
/// They talk over the runtime's channels. Not for use by applications.
@NullMarked
package dev.hypha.stream.internal.cluster;

import org.jspecify.annotations.NullMarked;
