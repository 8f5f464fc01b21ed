/// The soak tool: runs a cluster under load, causes a fault in each round, and then audits all calls.
///
/// Start at [Soak]. A [Load] spawns the mix of calls that the simulation uses too, and the [Ledger] gives the events of
/// all nodes to the same checker.
@NullMarked
package dev.hypha.testkit.soak;

import org.jspecify.annotations.NullMarked;
