package dev.hypha.cli.internal.job;

import dev.hypha.DistributedRuntime;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphFunctionsCatalogue;
import dev.hypha.graph.JobFile;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import dev.hypha.graph.MasterSettings;
import dev.hypha.graph.OwnedJob;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.graph.console.JobExplanation;
import dev.hypha.graph.internal.cluster.GraphMaster;
import dev.hypha.spi.Catalogue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Graph jobs, as a kind of job.
final class GraphJobCommands implements JobCommands {
    @Override
    public String kind() {
        return "graph";
    }

    @Override
    public String noun() {
        return "graph job";
    }

    @Override
    public Catalogue functions() {
        return new GraphFunctionsCatalogue();
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof GraphException ? Optional.ofNullable(failure.getMessage()) : Optional.empty();
    }

    /// Takes every file, and says what is wrong with it if it is no graph job.
    @Override
    public Optional<Submission> read(Path file, Optional<String> text, SubmitOptions options, JobOutput output) {
        // A pipe can be read only once.
        JobSpec spec = text.isPresent() && !Files.isRegularFile(file) ? JobFile.parse(text.get()) : JobFile.read(file);
        if (options.savepoint().isPresent() || options.recovery().isGiven()) {
            throw output.wrong()
                    .apply("--from, --drop-state, --reset-event-time and --accept-duplicates are for streams, and "
                            + file + " describes a graph job");
        }
        return Optional.of(new GraphSubmission(spec, options, output));
    }

    @Override
    public List<Summary> list(DistributedRuntime runtime) throws InterruptedException {
        return GraphCluster.jobsWithOwners(runtime).stream()
                .map(GraphJobCommands::summaryOf)
                .toList();
    }

    @Override
    public boolean hasMaster(DistributedRuntime runtime) throws InterruptedException {
        return new GraphMaster(runtime, GraphCluster.PATIENCE).look().leader().isPresent();
    }

    @Override
    public Job find(DistributedRuntime runtime, String job) throws InterruptedException {
        return new GraphJob(this, GraphCluster.find(runtime, job));
    }

    @Override
    public List<Worker> workers(DistributedRuntime runtime) throws InterruptedException {
        return GraphCluster.workers(runtime).stream()
                .map(each -> new Worker(each.node(), each.slots(), each.used(), each.jobs()))
                .toList();
    }

    @Override
    public String workersField() {
        return "workers";
    }

    @Override
    public String slotsTitle() {
        return "SLOTS";
    }

    @Override
    public void startMaster(DistributedRuntime runtime, String store, Map<String, String> options)
            throws InterruptedException {
        GraphCluster.startMaster(runtime, new MasterSettings(store, options));
    }

    private static Summary summaryOf(OwnedJob owned) {
        JobStatus job = owned.status();
        return new Summary(
                job.id(),
                job.name(),
                job.state(),
                job.submitted(),
                owned.owner(),
                job.line(),
                GraphJobJson.of(job, owned.owner()));
    }

    private record GraphJob(JobCommands kind, SubmittedJob job) implements Job {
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
            OwnedJob owned = job.statusWithOwner();
            JobStatus status = owned.status();
            output.field("job", status.id());
            if (!owned.owner().isEmpty()) {
                output.field("owner", owned.owner());
            }
            output.field("state", DisplayText.lower(status.state()));
            output.field("progress", status.line());
            output.field("submitted", status.submitted().toString());
            JobStatus.News news = status.news();
            output.field("driver", news.attempt() + (news.driver().isEmpty() ? "" : " on " + news.driver()));
            output.field("workers", String.join(", ", news.nodes()));
            status.end().flatMap(it -> it.result()).ifPresent(it -> output.field("result", GraphSubmission.text(it)));
            if (!status.state().isEnd()) {
                job.waitsFor().ifPresent(it -> output.field("waiting", it));
            }
            return summaryOf(owned);
        }

        @Override
        public List<String> explanation() throws InterruptedException {
            JobExplanation why = JobExplanation.of(job.status(), job.waitsFor());
            return Stream.concat(Stream.of(why.state()), why.crash().stream()).toList();
        }

        @Override
        public Log log(long from) throws InterruptedException {
            SubmittedJob.Log log = job.log(from);
            return new Log(log.lines(), log.next());
        }

        @Override
        public Outcome control(JobWish wish, ResumeOptions changes, JobOutput output) throws InterruptedException {
            if (changes.isGiven()) {
                throw output.wrong()
                        .apply(
                                "--workers, --drop-state, --reset-event-time and --accept-duplicates are for streams, and "
                                        + job.id() + " is a graph job");
            }
            JobStatus status = job.request(wish);
            return new Outcome(summaryOf(new OwnedJob(status, summary().owner())), wish.isTooLateFor(status.state()));
        }

        @Override
        public Summary takeOver() throws InterruptedException {
            return summaryOf(job.takeOver());
        }

        @Override
        public Optional<Savepoints> savepoints() {
            return Optional.empty();
        }
    }
}
