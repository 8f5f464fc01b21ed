package dev.hypha.graph;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.DistributedRuntime;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.internal.cluster.BucketFunctions;
import dev.hypha.graph.internal.cluster.GraphMaster;
import dev.hypha.graph.internal.cluster.GraphPlan;
import dev.hypha.graph.internal.cluster.Statuses;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterClient;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.NodeSlots;
import dev.hypha.jobs.internal.StoreSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Runs graph jobs on the nodes of a runtime.
///
/// ```java
/// SubmittedJob job = GraphCluster.submit(runtime, JobSpec.named("ranks")
///         .source("edges", Map.of("path", "/data/web.e.gz"))
///         .algorithm("pagerank", Map.of("iterations", "20"))
///         .files(Path.of("/data/ranks"))
///         .execution(JobSpec.Execution.of(3))
///         .build());
/// JobResult result = job.join();
/// ```
///
/// A *master* on one of the nodes knows all jobs, and which nodes can run workers. It is started with the first job,
/// by [#startMaster], or by nodes that set `jobs.store`.
/// If its node is lost, another master replaces it, while jobs continue. Requests that get no
/// answer are repeated for [#PATIENCE]; repeating a request has no further effect.
public final class GraphCluster {
    /// How long callers look for a master before they give up.
    public static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final int REQUEST_LENGTH = 12;

    private GraphCluster() {}

    /// Starts a job. The job does not depend on the process that submitted it: if its driver's or the master's
    /// node is lost, others take over, from the last checkpoint or from the beginning.
    ///
    /// If there is no master, one is started. It keeps its records in the store of the job's checkpoints, or in
    /// memory if the job makes none.
    ///
    /// @param runtime the runtime of a node or a client
    /// @param spec the job; all nodes that run it must be able to read the files that it names
    /// @return the job
    /// @throws GraphException if no master accepts the job
    /// @throws InterruptedException if interrupted while waiting; the job may have been started
    public static SubmittedJob submit(DistributedRuntime runtime, JobSpec spec) throws InterruptedException {
        return submit(runtime, spec, UUID.randomUUID());
    }

    /// Starts a job, unless the master knows one with the same name and key.
    ///
    /// @param runtime the runtime of a node or a client
    /// @param spec the job
    /// @param idempotencyKey any text that identifies this submission
    /// @return the new job, or the earlier one
    /// @throws GraphException if no master accepts the job
    /// @throws InterruptedException if interrupted while waiting; the job may have been started
    public static SubmittedJob submit(DistributedRuntime runtime, JobSpec spec, String idempotencyKey)
            throws InterruptedException {
        return submit(runtime, spec, UUID.nameUUIDFromBytes(idempotencyKey.getBytes(UTF_8)));
    }

    private static SubmittedJob submit(DistributedRuntime runtime, JobSpec spec, UUID submission)
            throws InterruptedException {
        GraphMaster master = new GraphMaster(runtime, PATIENCE);
        GraphPlan plan = new GraphPlan(
                BucketFunctions.pinned(runtime, JobPaths.checked(spec).pinned(runtime)));
        master.ensure(plan.checkpoints());
        String request = submission.toString().replace("-", "").substring(0, REQUEST_LENGTH);
        return new SubmittedJob(
                master, master.jobs(new MasterRequest.Submit(request, plan)).getFirst());
    }

    /// Starts a master on any node, if there is none.
    ///
    /// @param runtime the runtime of a node or a client
    /// @param settings where it keeps its records; existing records are used
    /// @throws GraphException if its store cannot be opened, if no master answers in time, or if the current
    ///     master keeps its records elsewhere
    /// @throws InterruptedException if interrupted while waiting
    public static void startMaster(DistributedRuntime runtime, MasterSettings settings) throws InterruptedException {
        GraphMaster master = new GraphMaster(runtime, PATIENCE);
        StoreSettings wanted = GraphPlan.settings(settings);
        Optional<MasterClient.Leader> leader = master.settled().leader();
        if (leader.isEmpty()) {
            master.start(wanted);
            leader = master.look().leader();
        }
        Optional<MasterClient.Leader> other = leader.filter(it -> !it.settings().equals(wanted));
        if (other.isPresent()) {
            throw new GraphException(
                    Kind.OTHER_MASTER,
                    "the master on " + other.get().node() + " leads already, and keeps its records of jobs in "
                            + other.get().settings().text() + ", not in " + wanted.text()
                            + "; to have another one, stop all nodes that work for graph jobs, and start a master"
                            + " before the first job");
        }
    }

    /// Finds a job that was submitted before.
    ///
    /// @param runtime the runtime of a node or a client
    /// @param job the job's id, or its name if no other running job has it
    /// @return the job
    /// @throws GraphException if there is no such job, or no master
    /// @throws InterruptedException if interrupted while waiting for the master
    public static SubmittedJob find(DistributedRuntime runtime, String job) throws InterruptedException {
        GraphMaster master = new GraphMaster(runtime, PATIENCE);
        return new SubmittedJob(master, master.jobs(new MasterRequest.Jobs(job)).getFirst());
    }

    /// All jobs, including those that have ended recently.
    ///
    /// @param runtime the runtime of a node or a client
    /// @return the jobs in the order of their submission; empty if there is no master, and no node is starting one
    /// @throws InterruptedException if interrupted while waiting for the master
    public static List<JobStatus> jobs(DistributedRuntime runtime) throws InterruptedException {
        return jobsWithOwners(runtime).stream().map(OwnedJob::status).toList();
    }

    /// As [#jobs], with the owner of each. Both have only the jobs that the policy lets the caller see.
    ///
    /// @param runtime the runtime of a node or a client
    /// @return the jobs in the order of their submission
    /// @throws InterruptedException if interrupted while waiting for the master
    public static List<OwnedJob> jobsWithOwners(DistributedRuntime runtime) throws InterruptedException {
        GraphMaster master = new GraphMaster(runtime, PATIENCE);
        return master.isExpected() ? master.jobsWithOwners(new MasterRequest.Jobs("")) : List.of();
    }

    /// The nodes that can run workers, and how many each of them runs.
    ///
    /// @param runtime the runtime of a node or a client
    /// @return the nodes, by name; empty if there is no master
    /// @throws InterruptedException if interrupted while waiting for the master
    public static List<WorkerStatus> workers(DistributedRuntime runtime) throws InterruptedException {
        GraphMaster master = new GraphMaster(runtime, PATIENCE);
        return master.settled().leader().isPresent()
                        && master.ask(new MasterRequest.Workers())
                                instanceof MasterAnswer.Workers(List<NodeSlots> nodes)
                ? nodes.stream().map(Statuses::status).toList()
                : List.of();
    }
}
