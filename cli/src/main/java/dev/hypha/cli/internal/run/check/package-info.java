/// Warns of what makes a function give another result on a worker than in the program's JVM.
@NullMarked
package dev.hypha.cli.internal.run.check;

import org.jspecify.annotations.NullMarked;
