package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.stream.SubmittedStream;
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
    int run(ClusterRuntime runtime) throws InterruptedException {
        JobTarget found = JobTarget.find(runtime, job);
        long next = 0;
        while (true) {
            boolean ended = !follow || hasEnded(found);
            next = print(found, next);
            out().flush();
            if (ended) {
                return OK;
            }
            Thread.sleep(PAUSE);
        }
    }

    private static boolean hasEnded(JobTarget found) throws InterruptedException {
        return switch (found) {
            case JobTarget.OfGraph(SubmittedJob graph) -> graph.status().state().isEnd();
            case JobTarget.OfStream(SubmittedStream stream) ->
                stream.status().state().isEnd();
        };
    }

    /// Prints the log from a line on, and returns the number of the next line.
    private long print(JobTarget found, long from) throws InterruptedException {
        return switch (found) {
            case JobTarget.OfGraph(SubmittedJob graph) -> {
                SubmittedJob.Log log = graph.log(from);
                log.lines().forEach(out()::println);
                yield log.next();
            }
            case JobTarget.OfStream(SubmittedStream stream) -> {
                SubmittedStream.Log log = stream.log(from);
                log.lines().stream().map(DisplayText::line).forEach(out()::println);
                yield log.next();
            }
        };
    }
}
