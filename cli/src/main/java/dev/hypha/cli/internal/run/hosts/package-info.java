/// Starts a worker on a machine that has only a POSIX shell. Start at [ShellHost]; `host.sh` is the other end, and a
/// [Machine] says how to get the shell.
@NullMarked
package dev.hypha.cli.internal.run.hosts;

import org.jspecify.annotations.NullMarked;
