/// Simulates the membership of a cluster in virtual time. Start at [SimulatedCluster].
///
/// One thread, one event queue, one seed: the same seed gives the same run on every machine.
@NullMarked
package dev.hypha.testkit.simulation;

import org.jspecify.annotations.NullMarked;
