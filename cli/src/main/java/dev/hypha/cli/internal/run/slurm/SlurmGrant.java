package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import dev.hypha.spi.MemorySizes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the processors and the memory that Slurm has granted to a shell.
final class SlurmGrant {
    /// Zero means the whole node.
    private static final Pattern MEMORY = Pattern.compile("\\bMinMemory(CPU|Node)=([1-9][\\d.]*[KMGT])\\b");

    private SlurmGrant() {}

    /// @param asked holds where it is set, although Slurm may round it up
    static WorkerSize of(RemoteShell shell, WorkerSize asked) throws InterruptedException {
        Optional<Long> ofTask = shell.number("SLURM_CPUS_PER_TASK");
        Optional<Long> cpus = ofTask.isPresent() ? ofTask : shell.number("SLURM_CPUS_ON_NODE");
        return new WorkerSize(
                asked.cpus().or(() -> cpus.map(Math::toIntExact)),
                asked.memory().isPresent() ? asked.memory() : memory(shell, cpus.orElse(1L)));
    }

    /// The variables have only what was asked for. A cluster's default is in the job's record.
    private static Optional<Long> memory(RemoteShell shell, long cpus) throws InterruptedException {
        Optional<Long> perCpu = shell.number("SLURM_MEM_PER_CPU");
        Optional<Long> mebibytes = shell.number("SLURM_MEM_PER_NODE").or(() -> perCpu.map(it -> it * cpus));
        if (mebibytes.isPresent()) {
            return mebibytes.map(it -> it << 20);
        }
        List<String> command = List.of("scontrol", "show", "job", shell.call("variable", "SLURM_JOB_ID"));
        return MEMORY.matcher(Tool.run(command, "", RemoteShell.LOGIN_MAX).output())
                .results()
                .map(found ->
                        MemorySizes.parse(found.group(2)) * (found.group(1).equals("CPU") ? cpus : 1))
                .findFirst();
    }
}
