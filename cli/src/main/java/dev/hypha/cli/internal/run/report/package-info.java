/// What the user of `hypha run` reads: messages, the output of workers, and the summary.
@NullMarked
package dev.hypha.cli.internal.run.report;

import org.jspecify.annotations.NullMarked;
