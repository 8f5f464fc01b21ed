/// A random mix of calls, and the checker of their guarantees. The soak and the simulation of calls share both.
///
/// A [Mix] gives each call a [Plan]. A [MixCaller] spawns the calls, and [MixFunctions] follow their plans. Both tell
/// the [MixHost] of their JVM each [CallEvent]. When all is at rest, the [Checker] reads the events of all JVMs.
@NullMarked
package dev.hypha.testkit.internal.mix;

import org.jspecify.annotations.NullMarked;
