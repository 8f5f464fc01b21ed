/// `hypha run`. Start at [RunCommand], and then [Run].
///
/// The program runs in the JVM of the command, so its input, exit code and signals need no forwarding. Workers end by
/// themselves when this JVM is gone.
///
/// | package | job |
/// |---|---|
/// | `program` | compiles, finds the jars, and calls `main` |
/// | `description` | what the program and its workers start from |
/// | `workers` | starts workers and keeps them running, or uses those of a cluster |
/// | `hosts` | brings a worker's files and Java to a host, through any command that gives a shell |
/// | `ssh`, `kubernetes`, `slurm` | those commands |
/// | `worker` | the process of a worker |
/// | `keeper` | its parent on another machine, which outlives a broken connection, and can carry its calls |
/// | `report` | what the user reads |
@NullMarked
package dev.hypha.cli.internal.run;

import org.jspecify.annotations.NullMarked;
