/// The small process on a host that keeps the streams of a worker open while no carrier is there. A carrier is a
/// command such as `ssh`, whose streams lead to the host. Start at [KeeperMain]; [Note] has the protocol.
@NullMarked
package dev.hypha.cli.internal.run.keeper;

import org.jspecify.annotations.NullMarked;
