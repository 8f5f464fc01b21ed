package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.ExecutionPlan;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobNotes;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.graph.internal.edges.SourceWarnings;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamPreview;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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
    private static final Duration PAUSE = Duration.ofMillis(200);

    private enum Format {
        TEXT,
        JSON
    }

    @Parameters(paramLabel = "FILE", description = "The job, in YAML or JSON.")
    private Path file = Path.of("");

    @Option(
            names = "--dry-run",
            description =
                    "Check the job and print its plan, without running it. For a graph job, look for its files"
                            + " here. For a stream, say which stored state fits: on the cluster if peers are given, or else here.")
    private boolean dryRun;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "How --dry-run prints: text or json (default: text).")
    private Format format = Format.TEXT;

    @Option(names = "--detach", description = "Print the job's id, and do not wait for its end.")
    private boolean detach;

    @Option(names = "--from", paramLabel = "SAVEPOINT", description = "Streams: start from this savepoint.")
    private Optional<String> savepoint = Optional.empty();

    @Mixin
    private JobConsent consent = new JobConsent();

    private Optional<JobDescription> described = Optional.empty();
    private final Set<String> warned = new HashSet<>();

    JobSubmitCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        described = Optional.of(JobDescription.read(file));
        if (format == Format.JSON && !dryRun) {
            throw wrong("-o json goes with --dry-run; 'hypha job status -o json' shows the state of a job");
        }
        if (savepoint.filter(String::isBlank).isPresent()) {
            throw wrong("--from needs the name of a savepoint; 'hypha job savepoint JOB' lists them");
        }
        return switch (described.get()) {
            case JobDescription.OfStream(StreamSpec spec) ->
                dryRun && !hasPeers() ? show(withOptions(spec).dryRun()) : super.call();
            case JobDescription.OfGraph(JobSpec spec) -> {
                if (savepoint.isPresent() || consent.isGiven()) {
                    throw wrong("--from, --drop-state and --accept-duplicates are for streams, and " + file
                            + " describes a graph job");
                }
                yield dryRun ? show(spec) : super.call();
            }
        };
    }

    private StreamSpec withOptions(StreamSpec spec) {
        return consent.addTo(savepoint.map(spec::from).orElse(spec));
    }

    private int show(JobSpec spec) {
        JobNotes.of(spec).forEach(this::note);
        ExecutionPlan plan = ExecutionPlan.of(spec);
        out().println(format == Format.JSON ? plan.json() : plan.text().stripTrailing());
        return OK;
    }

    private int show(StreamPreview preview) {
        preview.notes().forEach(this::note);
        if (format == Format.JSON) {
            OutputFormat.print(out(), JobStreamTree.preview(preview));
        } else {
            JobStreamText.printPreview(out(), preview);
        }
        preview.refuseMisfits();
        return OK;
    }

    /// Prints the warnings in a job's log from a line on, and returns the number of the next line.
    private long showWarnings(SubmittedJob job, long from) throws InterruptedException {
        SubmittedJob.Log log = job.log(from);
        log.lines().forEach(this::warnOnce);
        return log.next();
    }

    /// Prints a line if it is a warning about a graph's files. Each driver of a job repeats those.
    private void warnOnce(String line) {
        int start = line.indexOf(SourceWarnings.CODE);
        if (start >= 0 && warned.add(line.substring(start))) {
            note(line.substring(start));
        }
    }

    private void note(String line) {
        err().println("hypha: note: " + DisplayText.line(line));
    }

    @Override
    int run(ClusterRuntime runtime) throws InterruptedException {
        return switch (described.orElseThrow()) {
            case JobDescription.OfGraph(JobSpec spec) -> submit(runtime, spec);
            case JobDescription.OfStream(StreamSpec spec) -> submit(runtime, withOptions(spec));
        };
    }

    private int submit(ClusterRuntime runtime, StreamSpec spec) throws InterruptedException {
        StreamPreview preview = StreamCluster.dryRun(runtime, spec);
        if (dryRun) {
            return show(preview);
        }
        preview.notes().forEach(this::note);
        SubmittedStream job = StreamCluster.submit(runtime, spec);
        if (preview.checkpoint() > 0) {
            note("the job continues from checkpoint " + preview.checkpoint());
        }
        out().println(job.id());
        out().flush();
        if (detach) {
            return OK;
        }
        StreamStatus end = JobStreamText.follow(out(), job, _ -> false);
        if (end.state() == StreamStatus.State.DONE) {
            out().println(end.name() + ": " + JobStreamText.line(end));
            return OK;
        }
        err().println("hypha: " + DisplayText.line(end.failure().orElse("the job " + end.id() + " was cancelled")));
        return NOT_WELL;
    }

    private int submit(ClusterRuntime runtime, JobSpec spec) throws InterruptedException {
        JobNotes.onSink(spec).ifPresent(this::note);
        SubmittedJob job = GraphCluster.submit(runtime, spec);
        out().println(job.id());
        out().flush();
        if (detach) {
            JobNotes.of(spec).forEach(this::warnOnce);
            return OK;
        }
        JobStatus status = job.status();
        String shown = "";
        long logged = 0;
        while (!status.state().isEnd()) {
            String line = status.line();
            if (status.news().progress().phase() == JobProgress.Phase.INIT) {
                line = job.waitsFor().orElse(line);
            }
            if (!line.equals(shown)) {
                logged = showWarnings(job, logged);
                shown = line;
                out().println(shown);
                out().flush();
            }
            Thread.sleep(PAUSE);
            status = job.status();
        }
        showWarnings(job, logged);
        try {
            out().println(spec.name() + ": " + JobStatusCommand.text(job.join()));
            return OK;
        } catch (GraphException e) {
            err().println("hypha: " + e.getMessage());
            return NOT_WELL;
        }
    }
}
