package dev.hypha.graph.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.core.TaskQuery;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.OwnedJob;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.graph.internal.cluster.GraphMaster;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.MasterWatch;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps a [JobHistory] of each graph job, and asks the master twice a second. Thread-safe.
final class JobWatch implements MasterWatch.Source {
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final TaskQuery MASTERS = new TaskQuery("dev.hypha.graph.lead", List.of(), false, 1);

    private final ClusterRuntime runtime;

    /// Remembers the master's node, so that each round is one call.
    private final GraphMaster master;

    private final ConsolePart.Events events;
    private final MasterWatch<JobHistory> copy = new MasterWatch<>(System::nanoTime);

    JobWatch(ClusterRuntime runtime, ConsolePart.Events events) {
        this.master = new GraphMaster(runtime, MasterWatch.STALE);
        this.runtime = runtime;
        this.events = events;
        copy.start("hypha-console-jobs", PERIOD, this);
    }

    @Override
    public boolean hasMaster() throws InterruptedException {
        return runtime.operator().waiting(MasterWatch.SEARCH_PERIOD).tasks(MASTERS).answered().values().stream()
                .anyMatch(page -> page.total() > 0);
    }

    @Override
    public void refresh(long askedNanos) throws InterruptedException {
        for (OwnedJob job : master.jobsWithOwners(new MasterRequest.Jobs(""))) {
            JobHistory unusedJob = record(job, askedNanos);
        }
    }

    /// Records a status, and fetches the job's log if it may have grown.
    ///
    /// @param askedNanos when the status was asked for; an answer to an earlier question does not replace it
    JobHistory record(OwnedJob owned, long askedNanos) throws InterruptedException {
        JobStatus status = owned.status();
        @Nullable JobHistory known = copy.job(status.id()).orElse(null);
        SubmittedJob job = known == null ? GraphCluster.find(runtime, status.id()) : known.job();
        boolean isUnchanged =
                known != null && status.state().isEnd() && known.status().equals(status);
        List<String> log = isUnchanged ? List.of() : job.log(0).lines();
        return copy.record(status.id(), askedNanos, before -> {
            JobHistory history = before.orElseGet(() -> new JobHistory(job, status));
            for (String news : history.update(owned, log)) {
                events.add("jobs/" + status.id(), "the job " + status.name() + " " + news);
            }
            return history;
        });
    }

    /// All jobs: the unfinished ones first, then the latest first.
    List<JobHistory> jobs() {
        return copy.jobs().stream()
                .map(job -> Map.entry(job.status(), job))
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing((JobStatus it) -> it.state().isEnd())
                                .thenComparing(JobStatus::submitted, Comparator.reverseOrder())))
                .map(Map.Entry::getValue)
                .toList();
    }

    /// Finds a job by its id, or by its name as the command line does.
    JobHistory find(String job) throws InterruptedException {
        @Nullable JobHistory known = copy.job(job).orElse(null);
        if (known != null) {
            return known;
        }
        return ask(job);
    }

    /// Finds a job among those that the master lets the user see.
    JobHistory ask(String job) throws InterruptedException {
        long asked = System.nanoTime();
        if (GraphCluster.jobs(runtime).stream()
                .noneMatch(each -> each.id().equals(job) || each.name().equals(job))) {
            throw ApiException.Kind.NOT_FOUND.because("there is no job '" + job + "'; GET /jobs lists all");
        }
        return record(GraphCluster.find(runtime, job).statusWithOwner(), asked);
    }

    /// Why the copy is old, if it is.
    Optional<String> stale() {
        return copy.staleness()
                .map(old -> ("No master of jobs has answered for " + Finding.text(old.age()) + ". " + old.trouble())
                        .strip());
    }

    void close() {
        copy.close();
    }
}
