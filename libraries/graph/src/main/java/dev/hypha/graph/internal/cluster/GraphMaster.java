package dev.hypha.graph.internal.cluster;

import dev.hypha.DistributedRuntime;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.OwnedJob;
import dev.hypha.graph.internal.Failures;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobJournal;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterClient;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.StoreSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The master of jobs, as clients of graph jobs see it: a [MasterClient] whose failures are [GraphException]s. Thread
/// safe.
public final class GraphMaster {
    /// How long each request is repeated.
    private final Duration patience;

    private final MasterClient client;

    /// Creates a client.
    ///
    /// @param runtime a node of the cluster, or a client of it
    /// @param patience how long a request is repeated while no master answers
    public GraphMaster(DistributedRuntime runtime, Duration patience) {
        this.client = new MasterClient(runtime, GraphKind.GRAPH);
        this.patience = patience;
    }

    /// Sends a request and waits for the answer.
    ///
    /// @throws GraphException if the master refuses, or no master answers
    public MasterAnswer ask(MasterRequest request) throws InterruptedException {
        try {
            return client.ask(request, patience);
        } catch (JobException e) {
            throw translated(e);
        }
    }

    /// Sends a request that is answered with jobs.
    ///
    /// @throws GraphException if the master refuses, or no master answers
    public List<JobStatus> jobs(MasterRequest request) throws InterruptedException {
        return jobsWithOwners(request).stream().map(OwnedJob::status).toList();
    }

    /// As [#jobs], with the owner of each.
    public List<OwnedJob> jobsWithOwners(MasterRequest request) throws InterruptedException {
        try {
            return client.jobs(request, patience).stream()
                    .map(job -> new OwnedJob(Statuses.status(job), job.ownerName()))
                    .toList();
        } catch (JobException e) {
            throw translated(e);
        }
    }

    /// Asks all nodes whether they lead, repeatedly until one does or it is certain that none does.
    ///
    /// @throws GraphException if nodes that may lead do not answer
    public MasterClient.View settled() throws InterruptedException {
        try {
            return client.settled(patience);
        } catch (JobException e) {
            throw translated(e);
        }
    }

    /// Whether a master leads, or nodes are about to start one.
    public boolean isExpected() throws InterruptedException {
        return settled().expectsMaster();
    }

    /// Asks all nodes once whether they lead.
    public MasterClient.View look() throws InterruptedException {
        return client.look();
    }

    /// See [MasterClient#ensure].
    public void ensure(StoreSettings settings) throws InterruptedException {
        try {
            client.ensure(settings, patience);
        } catch (JobException e) {
            throw translated(e);
        }
    }

    /// See [MasterClient#start].
    public void start(StoreSettings settings) throws InterruptedException {
        try {
            client.start(settings, patience);
        } catch (JobException e) {
            throw translated(e);
        }
    }

    static GraphException translated(JobException cause) {
        GraphException failure = Failures.of(cause.getMessage());
        failure.initCause(cause);
        return failure;
    }

    /// The reason why a job has not begun, if its log ends with one.
    public static Optional<String> waits(List<String> log) {
        return log.isEmpty()
                ? Optional.empty()
                : Optional.of(JobJournal.text(log.getLast())).filter(line -> line.startsWith(ClusterPool.WAITS));
    }
}
