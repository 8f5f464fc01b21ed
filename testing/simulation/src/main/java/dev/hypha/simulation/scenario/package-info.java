/// What a seed does: it starts a cluster, spawns a mix of calls, injects faults, and checks. Start at [Scenario].
///
/// These classes are rewritten like the product's, so they sleep and read the clock as usual. They have no points: one
/// of their threads runs until it waits or calls the product, and needs no locks.
@NullMarked
package dev.hypha.simulation.scenario;

import org.jspecify.annotations.NullMarked;
