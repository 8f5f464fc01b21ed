/// The process of a worker that `hypha run` starts, and what it shares with the command. Start at [WorkerMain].
///
/// A host has only the jars of `WorkerJars`, so this package uses neither picocli nor Bouncy Castle.
@NullMarked
package dev.hypha.cli.internal.run.worker;

import org.jspecify.annotations.NullMarked;
