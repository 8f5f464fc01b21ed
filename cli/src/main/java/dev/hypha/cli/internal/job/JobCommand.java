package dev.hypha.cli.internal.job;

import dev.hypha.DistributedRuntime;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.jobs.internal.JobCheck;
import dev.hypha.spi.Catalogue;
import java.util.List;

/// A command about jobs of any kind.
abstract class JobCommand extends ClusterCommand {
    /// In the order in which lists show them.
    static final List<JobCommands> KINDS = List.of(new GraphJobCommands(), new StreamJobCommands());

    JobCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected final ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet(JobCheck.class);
        return options.connectBriefly(KINDS.stream().map(JobCommands::functions).toArray(Catalogue[]::new));
    }

    /// Finds the job that a user means by an id or a name.
    static JobCommands.Job find(DistributedRuntime runtime, String job) throws InterruptedException {
        return JobFinder.find(KINDS, runtime, job);
    }

    final JobOutput jobOutput() {
        return new JobOutput(out(), err(), this::wrong);
    }
}
