/// Starts a worker on a host that has only SSH and a POSIX shell. Start at [SshHost]; `host.sh` is the other end.
@NullMarked
package dev.hypha.cli.internal.run.ssh;

import org.jspecify.annotations.NullMarked;
