/// The [Workers] of a run, as the command sees them: [StartedWorkers] on hosts, or [ClusterWorkers].
@NullMarked
package dev.hypha.cli.internal.run.workers;

import org.jspecify.annotations.NullMarked;
