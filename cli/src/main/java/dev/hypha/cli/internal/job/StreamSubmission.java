package dev.hypha.cli.internal.job;

import dev.hypha.DistributedRuntime;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamPreview;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;

/// What `job submit` does with a stream.
record StreamSubmission(StreamSpec spec, SubmitOptions options, JobOutput output) implements JobCommands.Submission {
    @Override
    public boolean isCheckedOnCluster() {
        return true;
    }

    @Override
    public void dryRun() {
        show(spec.dryRun());
    }

    private void show(StreamPreview preview) {
        preview.notes().forEach(output::note);
        if (options.isJson()) {
            OutputFormat.print(output.out(), StreamJobJson.preview(preview));
        } else {
            StreamJobText.printPreview(output.out(), preview);
        }
        preview.refuseMisfits();
    }

    @Override
    public boolean run(DistributedRuntime runtime) throws InterruptedException {
        StreamPreview preview = StreamCluster.dryRun(runtime, spec);
        if (options.isDryRun()) {
            show(preview);
            return true;
        }
        preview.notes().forEach(output::note);
        SubmittedStream job = StreamCluster.submit(runtime, spec);
        if (preview.checkpoint() > 0) {
            output.note("the job continues from checkpoint " + preview.checkpoint());
        }
        output.progress(job.id());
        if (options.isDetached()) {
            return true;
        }
        StreamStatus end = StreamJobText.follow(output.out(), job, _ -> false);
        if (end.state() == StreamStatus.State.DONE) {
            output.out().println(end.name() + ": " + StreamJobText.line(end));
            return true;
        }
        output.err()
                .println("hypha: " + DisplayText.line(end.failure().orElse("the job " + end.id() + " was cancelled")));
        return false;
    }
}
