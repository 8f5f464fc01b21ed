/// Finds the races of a call by seed. It runs real nodes and real connections on one thread, in simulated time.
///
/// | package | job |
/// |---|---|
/// | this one | [Simulation] runs a seed, and [SimulateCalls] is the command |
/// | `scenario` | draws a cluster, calls and faults, and checks the invariants |
/// | `engine` | chooses the next thread, keeps the clock, and stalls threads |
/// | `rewriting` | changes a copy of each class as it is loaded, so the product needs no seams |
/// | `standins` | what those copies call instead of the JDK |
///
/// The mix of calls and its checker are in `dev.hypha.testkit.internal.mix`, which the soak shares. The simulation
/// cannot see the order of memory accesses, Netty, TLS or the codec of values.
@NullMarked
package dev.hypha.simulation;

import org.jspecify.annotations.NullMarked;
