package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.hosts.HostSetup;
import dev.hypha.cli.internal.run.slurm.SlurmMachine;
import dev.hypha.cli.internal.run.slurm.SlurmQueue;
import dev.hypha.cli.internal.run.slurm.Srun;
import dev.hypha.cli.internal.run.workers.HostGroup;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for workers in jobs of Slurm.
final class SlurmOptions implements HostOptions {
    @Option(
            names = "--slurm",
            paramLabel = "N",
            description = "In so many jobs, or steps of the present allocation, through srun.")
    private @Nullable Integer count;

    @Option(
            names = "--slurm-option",
            paramLabel = "OPTION",
            parameterConsumer = AnyWord.class,
            description = "An option for srun, as in --slurm-option=--time=2:00:00; repeat for more.")
    private List<String> options = List.of();

    @Option(names = "--own-jobs", description = "Ask for jobs although the program itself runs in one.")
    private boolean ownJobs;

    void askForOwnJobs() {
        ownJobs = true;
    }

    @Override
    public String option() {
        return "--slurm";
    }

    @Override
    public HostGroup hosts(HostSetup setup) throws InterruptedException {
        List<String> names = scheduledWorkers(count, "--slurm-option and --own-jobs need");
        Srun.Request request =
                new Srun.Request(HostOptions.newJobName(), names.size(), setup.size(), options, System.getenv());
        Srun srun = Srun.of(request, ownJobs, setup.messages()::say);
        SlurmQueue queue = new SlurmQueue(srun, setup.messages());
        return new HostGroup(
                HostGroup.Kind.SLURM,
                setup.on(names.stream()
                        .map(name -> new SlurmMachine(name, srun, queue))
                        .toList()),
                srun.exportsAll(),
                queue);
    }
}
