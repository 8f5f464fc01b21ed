/// The small process on a host that stands between a worker and its carriers. A carrier is a command such as `ssh`,
/// whose streams lead to the host. The keeper holds the worker's streams open while no carrier is there, and passes
/// its calls on if its port cannot be reached. Start at [KeeperMain]; [Note] and [Packet] have the protocol.
@NullMarked
package dev.hypha.cli.internal.run.keeper;

import org.jspecify.annotations.NullMarked;
