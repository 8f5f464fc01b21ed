/// Gives shells through the system's `ssh`. Start at [SshMachine].
@NullMarked
package dev.hypha.cli.internal.run.ssh;

import org.jspecify.annotations.NullMarked;
