/// `hypha runs`: the commands for the runs of `hypha run --detach` and `--on`.
@NullMarked
package dev.hypha.cli.internal.runs;

import org.jspecify.annotations.NullMarked;
