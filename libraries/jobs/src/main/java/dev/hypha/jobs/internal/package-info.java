/// What all long-running jobs of a cluster need, whatever they compute. A [Master] knows all jobs, which nodes can run
/// workers, and which jobs use their [Slots]; it makes the decisions, and [MasterTask] carries them out. Nodes
/// register by a [NodeHeartbeat], drivers report their progress by a [DriverLink], and all others send requests by a
/// [MasterClient]. [MasterRecords] outlive all of them. A console follows the master by a [MasterWatch].
///
/// A library whose functions run long is one [JobKind]. It describes its jobs by a [JobPlan], and their progress and
/// outcome by [JobNews] and [JobEnding], of which the classes here read only what concerns every job.
///
/// Not for use by applications, and free to change. Names that nodes exchange or stores keep are those of graph jobs,
/// which were the first kind.
@NullMarked
package dev.hypha.jobs.internal;

import org.jspecify.annotations.NullMarked;
