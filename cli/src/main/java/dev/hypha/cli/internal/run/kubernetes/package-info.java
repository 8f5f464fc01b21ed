/// Gives shells in the pods of one Job, through the user's `kubectl`. Start at [PodMachine].
@NullMarked
package dev.hypha.cli.internal.run.kubernetes;

import org.jspecify.annotations.NullMarked;
