package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `job logs` command: shows the log of a job.
@Command(
        name = "logs",
        description = "Shows the log of a job: drivers, executions, lost workers, checkpoints that failed.",
        footer = {"", "Exit code 0: shown; 1: there is no such job, or no node could be reached; 2: wrong usage."})
final class JobLogsCommand extends JobCommand {
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Parameters(paramLabel = "JOB", description = "The job's id, or its name.")
    private String job = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new lines until the job has ended.")
    private boolean follow;

    JobLogsCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        JobCommands.Job found = find(runtime, job);
        long next = 0;
        while (true) {
            // Asked before the log, so that the last lines of a job that ends meanwhile are shown.
            boolean ended = !follow || found.summary().state().isEnd();
            JobCommands.Log log = found.log(next);
            log.lines().forEach(out()::println);
            out().flush();
            if (ended) {
                return OK;
            }
            next = log.next();
            Thread.sleep(PAUSE);
        }
    }
}
