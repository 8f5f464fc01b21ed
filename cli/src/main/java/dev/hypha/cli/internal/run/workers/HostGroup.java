package dev.hypha.cli.internal.run.workers;

import java.util.List;

/// The hosts of one run.
///
/// @param inheritsVariables whether workers have all variables of the program
public record HostGroup(Kind kind, List<Host> hosts, boolean inheritsVariables, Scheduler scheduler) {
    /// Where they come from.
    public enum Kind {
        THIS_MACHINE("pipes"),
        SSH("ssh"),
        KUBERNETES("kubectl"),
        SLURM("srun");

        final String carrier;

        Kind(String carrier) {
            this.carrier = carrier;
        }

        /// Whether hosts are alike, come and go, and may take any time to come.
        public boolean isScheduled() {
            return this == KUBERNETES || this == SLURM;
        }
    }

    public HostGroup(Kind kind, List<Host> hosts) {
        this(kind, hosts, kind == Kind.THIS_MACHINE, Scheduler.NONE);
    }
}
