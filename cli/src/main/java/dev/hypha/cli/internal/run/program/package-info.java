/// Turns the files of a command line into a [Program], and runs its main method.
@NullMarked
package dev.hypha.cli.internal.run.program;

import org.jspecify.annotations.NullMarked;
