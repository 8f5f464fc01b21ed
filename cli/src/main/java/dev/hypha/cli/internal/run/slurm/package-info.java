/// Gives shells in Slurm's jobs or steps, through the user's `srun`. Start at [SlurmMachine].
@NullMarked
package dev.hypha.cli.internal.run.slurm;

import org.jspecify.annotations.NullMarked;
