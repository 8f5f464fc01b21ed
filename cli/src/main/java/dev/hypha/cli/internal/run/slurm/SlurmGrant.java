package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import dev.hypha.spi.MemorySizes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the processors and the memory that Slurm has granted to a shell. What the user has asked for holds, although
/// Slurm may round it up.
final class SlurmGrant {
    /// Zero means the whole node.
    private static final Pattern MEMORY = Pattern.compile("\\bMinMemory(CPU|Node)=([1-9][\\d.]*[KMGT])\\b");

    private record Memory(long bytes, boolean isPerCpu) {}

    private SlurmGrant() {}

    static WorkerSize of(RemoteShell shell, Srun srun) throws InterruptedException {
        Optional<Long> ofTask = shell.number("SLURM_CPUS_PER_TASK");
        Optional<Long> granted = ofTask.isPresent() ? ofTask : shell.number("SLURM_CPUS_ON_NODE");
        WorkerSize asked = srun.request().size();
        Optional<Integer> cpus = asked.cpus().or(() -> granted.map(Math::toIntExact));
        if (asked.memory().isPresent()) {
            return new WorkerSize(cpus, asked.memory());
        }
        long own = cpus.orElse(1);
        long sharing = Math.max(
                own, srun.sharesMemory() ? srun.allocation().orElseThrow().mostCpus() : 0);
        return new WorkerSize(cpus, memory(shell).map(it -> it.isPerCpu ? it.bytes * own : it.bytes / sharing * own));
    }

    /// The variables have only what was asked for. A cluster's default is in the job's record.
    private static Optional<Memory> memory(RemoteShell shell) throws InterruptedException {
        Optional<Memory> perCpu = shell.number("SLURM_MEM_PER_CPU").map(it -> new Memory(it << 20, true));
        Optional<Memory> known = shell.number("SLURM_MEM_PER_NODE")
                .map(it -> new Memory(it << 20, false))
                .or(() -> perCpu);
        if (known.isPresent()) {
            return known;
        }
        List<String> command = List.of("scontrol", "show", "job", shell.call("variable", "SLURM_JOB_ID"));
        return MEMORY.matcher(Tool.run(command, "", RemoteShell.LOGIN_MAX).output())
                .results()
                .map(found -> new Memory(
                        MemorySizes.parse(found.group(2)), found.group(1).equals("CPU")))
                .findFirst();
    }
}
