/// Keeps track of the members of a cluster, by SWIM (Das, Gupta, Motivala 2002) with the extensions of Lifeguard
/// (Dadgar, Phillips, Currey 2018).
///
/// Start at [Membership], which has the state of one node. No class here has a clock, a thread or a socket: a driver
/// passes in events with the time, and performs the [Effects]. So a seed replays a whole cluster. [QuorumPolicy]
/// decides from a view whether a side of a divided cluster may continue.
@NullMarked
package dev.hypha.membership;

import org.jspecify.annotations.NullMarked;
