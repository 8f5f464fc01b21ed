package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.text.YamlValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The `job submit` command: runs a graph job or a stream, or prints its plan.
@Command(
        name = "submit",
        description = "Runs a graph job or a stream on a cluster and shows its progress. The job continues without"
                + " this command. A stream continues from the last checkpoint that has its name.",
        footer = {
            "",
            "Exit code 0: the job succeeded, or was submitted with --detach, or --dry-run found nothing wrong;"
                    + " 1: it did not; 2: wrong usage.",
            "",
            "  hypha job submit pagerank.yaml --dry-run",
            "  hypha job submit pagerank.yaml --peer tcp://127.0.0.1:7101",
            "  hypha job submit views.yaml --from before-upgrade --dry-run"
        })
final class JobSubmitCommand extends JobCommand {
    /// The number of characters that are read to tell the kinds apart.
    private static final int LENGTH_MAX = 1 << 24;

    @Parameters(paramLabel = "FILE", description = "The job, in YAML or JSON.")
    private Path file = Path.of("");

    @Mixin
    private SubmitOptions options = new SubmitOptions();

    private Optional<JobCommands.Submission> submission = Optional.empty();

    JobSubmitCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (options.isJson() && !options.isDryRun()) {
            throw wrong("-o json goes with --dry-run; 'hypha job status -o json' shows the state of a job");
        }
        if (options.savepoint().filter(String::isBlank).isPresent()) {
            throw wrong("--from needs the name of a savepoint; 'hypha job savepoint JOB' lists them");
        }
        JobCommands.Submission job = read();
        if (options.isDryRun() && !(job.isCheckedOnCluster() && hasPeers())) {
            job.dryRun();
            return OK;
        }
        submission = Optional.of(job);
        return super.call();
    }

    /// Asks the first kind last, because it takes all files that no other kind recognizes.
    private JobCommands.Submission read() {
        Optional<String> text = text();
        for (JobCommands kind : KINDS.reversed()) {
            Optional<JobCommands.Submission> job = kind.read(file, text, options, jobOutput());
            if (job.isPresent()) {
                return job.get();
            }
        }
        throw new IllegalStateException("no kind of job reads " + file);
    }

    private Optional<String> text() {
        try {
            return Optional.of(YamlValues.text(file, LENGTH_MAX));
        } catch (IOException e) {
            return Optional.empty(); // the first kind says what is wrong with the file
        }
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        return submission.orElseThrow().run(runtime) ? OK : NOT_WELL;
    }
}
