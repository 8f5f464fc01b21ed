package dev.hypha.cli.internal.job;

import dev.hypha.DistributedRuntime;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import dev.hypha.spi.Catalogue;
import dev.hypha.stream.OwnedStream;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamFunctionsCatalogue;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Streams, as a kind of job. Their texts can quote events, so control characters are replaced.
final class StreamJobCommands implements JobCommands {
    @Override
    public String kind() {
        return "stream";
    }

    @Override
    public String noun() {
        return "stream";
    }

    @Override
    public Catalogue functions() {
        return new StreamFunctionsCatalogue();
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof StreamException refusal
                ? Optional.of(DisplayText.line(refusal.getMessage()))
                : Optional.empty();
    }

    @Override
    public Optional<Submission> read(Path file, Optional<String> text, SubmitOptions options, JobOutput output) {
        return text.filter(StreamSpec::isStream)
                .map(StreamSpec::parse)
                .map(spec -> options.recovery()
                        .addTo(options.savepoint().map(spec::from).orElse(spec)))
                .map(spec -> new StreamSubmission(spec, options, output));
    }

    @Override
    public List<Summary> list(DistributedRuntime runtime) throws InterruptedException {
        return StreamCluster.jobsWithOwners(runtime).stream()
                .map(StreamJobCommands::summaryOf)
                .toList();
    }

    @Override
    public boolean hasMaster(DistributedRuntime runtime) throws InterruptedException {
        return StreamCluster.master(runtime).isPresent();
    }

    @Override
    public Job find(DistributedRuntime runtime, String job) throws InterruptedException {
        return new StreamJob(this, StreamCluster.find(runtime, job).orElseThrow(() -> JobFinder.missing(job)));
    }

    @Override
    public List<Worker> workers(DistributedRuntime runtime) throws InterruptedException {
        return StreamCluster.workers(runtime).stream()
                .map(each -> new Worker(each.node(), each.slots(), each.used(), each.jobs()))
                .toList();
    }

    @Override
    public String workersField() {
        return "stream_workers";
    }

    @Override
    public String slotsTitle() {
        return "STREAM-SLOTS";
    }

    @Override
    public void startMaster(DistributedRuntime runtime, String store, Map<String, String> options)
            throws InterruptedException {
        StreamCluster.startMaster(runtime, store, options);
    }

    private static Summary summaryOf(OwnedStream owned) {
        StreamStatus job = owned.status();
        JobStatus.State state = JobStatus.State.valueOf(job.state().name());
        return new Summary(
                job.id(),
                job.name(),
                state,
                job.submitted(),
                owned.owner(),
                job.line(),
                StreamJobJson.of(job, owned.owner()));
    }

    private record StreamJob(JobCommands kind, SubmittedStream job) implements Job, Savepoints {
        @Override
        public String id() {
            return job.id();
        }

        @Override
        public Summary summary() throws InterruptedException {
            return summaryOf(job.statusWithOwner());
        }

        @Override
        public Summary printStatus(JobOutput output) throws InterruptedException {
            OwnedStream owned = job.statusWithOwner();
            StreamStatus status = owned.status();
            output.field("job", status.id());
            if (!owned.owner().isEmpty()) {
                output.field("owner", owned.owner());
            }
            output.field("state", DisplayText.lower(status.state()));
            output.field("progress", StreamJobText.line(status));
            output.field("submitted", status.submitted().toString());
            output.field(
                    "driver",
                    status.attempt()
                            + status.driver().map(node -> " on " + node).orElse(""));
            output.field("workers", String.join(", ", status.workers()));
            output.field("delivery", status.delivery().word());
            StreamJobText.printSteps(output.out(), status.progress().steps());
            return summaryOf(owned);
        }

        @Override
        public List<String> explanation() throws InterruptedException {
            return job.status().explanation();
        }

        @Override
        public Log log(long from) throws InterruptedException {
            SubmittedStream.Log log = job.log(from);
            return new Log(log.lines().stream().map(DisplayText::line).toList(), log.next());
        }

        @Override
        public Outcome control(JobWish wish, ResumeOptions changes, JobOutput output) throws InterruptedException {
            Summary before = summary();
            if (wish.isTooLateFor(before.state())) {
                return new Outcome(before, true);
            }
            StreamStatus status = switch (wish) {
                case PAUSE -> job.pause();
                case RESUME -> changes.isGiven() ? job.resume(changes::addTo) : job.resume();
                case CANCEL -> job.cancel();
            };
            if (wish != JobWish.RESUME) {
                status = StreamJobText.follow(output.err(), job, StreamJob::isSettled);
            }
            if (status.failure().isPresent()) {
                throw StreamException.of(status.failure().get(), StreamException.Kind.FAILED);
            }
            return new Outcome(summaryOf(new OwnedStream(status, before.owner())), false);
        }

        /// Whether a stream has paused, or someone else has resumed it.
        private static boolean isSettled(StreamStatus status) {
            return status.state() == StreamStatus.State.RUNNING
                    || (status.state() == StreamStatus.State.PAUSED
                            && status.progress().phase() == StreamProgress.Phase.PAUSED);
        }

        @Override
        public Summary takeOver() throws InterruptedException {
            return summaryOf(job.takeOver());
        }

        @Override
        public Optional<Savepoints> savepoints() {
            return Optional.of(this);
        }

        @Override
        public List<String> names() throws InterruptedException {
            return job.savepoints();
        }

        @Override
        public long save(String name) throws InterruptedException {
            return job.savepoint(name);
        }

        @Override
        public void delete(String name) throws InterruptedException {
            job.deleteSavepoint(name);
        }
    }
}
