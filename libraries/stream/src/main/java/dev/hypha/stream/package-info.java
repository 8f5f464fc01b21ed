/// Windows over endless input, exactly once if asked.
///
/// A [StreamProgram] describes the steps from its [Inputs] to its [Outputs]. [StreamJob] runs it in this process,
/// [StreamCluster] on a cluster, and [StreamSimulation] in a test, with virtual time and lost workers.
///
/// Events, keys and results are immutable values, usually records. The functions of a program run on several threads,
/// and again after a recovery, so they should have no side effects.
@NullMarked
package dev.hypha.stream;

import org.jspecify.annotations.NullMarked;
