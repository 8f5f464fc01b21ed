package dev.hypha.cli.internal.job;

import dev.hypha.DistributedRuntime;
import dev.hypha.graph.ExecutionPlan;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.JobNotes;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobResult;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.SubmittedJob;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/// What `job submit` does with a graph job.
final class GraphSubmission implements JobCommands.Submission {
    private static final Duration POLL_PERIOD = Duration.ofMillis(200);

    private final JobSpec spec;
    private final SubmitOptions options;
    private final JobOutput output;
    private final Set<String> warned = new HashSet<>();

    GraphSubmission(JobSpec spec, SubmitOptions options, JobOutput output) {
        this.spec = spec;
        this.options = options;
        this.output = output;
    }

    @Override
    public boolean isCheckedOnCluster() {
        return false;
    }

    @Override
    public void dryRun() {
        JobNotes.of(spec).forEach(output::note);
        ExecutionPlan plan = ExecutionPlan.of(spec);
        output.out().println(options.isJson() ? plan.json() : plan.text().stripTrailing());
    }

    @Override
    public boolean run(DistributedRuntime runtime) throws InterruptedException {
        JobNotes.onSink(spec).ifPresent(output::note);
        SubmittedJob job = GraphCluster.submit(runtime, spec);
        output.progress(job.id());
        if (options.isDetached()) {
            warnOnce(new SubmittedJob.Log(JobNotes.of(spec), 0));
        } else {
            output.out().println(spec.name() + ": " + text(follow(job).resultOrThrow()));
        }
        return true;
    }

    private JobStatus follow(SubmittedJob job) throws InterruptedException {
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
                output.progress(shown);
            }
            Thread.sleep(POLL_PERIOD);
            status = job.status();
        }
        showWarnings(job, logged);
        return status;
    }

    /// Prints the warnings in a job's log from a line on, and returns the number of the next line.
    private long showWarnings(SubmittedJob job, long from) throws InterruptedException {
        SubmittedJob.Log log = job.log(from);
        warnOnce(log);
        return log.next();
    }

    /// Each driver of a job repeats its warnings.
    private void warnOnce(SubmittedJob.Log log) {
        log.warnings().stream().filter(warned::add).forEach(output::note);
    }

    /// Describes the outcome of a job.
    static String text(JobResult result) {
        return String.format(
                Locale.ROOT,
                "done after %d supersteps: %d vertices, %d edges of %.1f bytes, %d recoveries, %d checkpoints",
                result.supersteps(),
                result.vertices(),
                result.edges(),
                result.bytesPerEdge(),
                result.recoveries(),
                result.checkpoints());
    }
}
