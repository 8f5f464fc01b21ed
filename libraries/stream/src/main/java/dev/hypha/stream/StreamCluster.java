package dev.hypha.stream;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.jobs.internal.JobCheck;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobUser;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterClient;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.NodeSlots;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.spi.StableHash;
import dev.hypha.stream.internal.cluster.Messages;
import dev.hypha.stream.internal.cluster.SpecPaths;
import dev.hypha.stream.internal.cluster.StreamPlan;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Runs stream jobs on a cluster. A job continues without its client, and after the loss of any node.
///
/// The name of a job identifies it. Submitting a paused or ended job again replaces its spec, and it continues from its
/// last checkpoint. All methods throw a [StreamException] if the request is refused, or no node answers.
public final class StreamCluster {
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private StreamCluster() {}

    /// A request to the master, or to a node.
    @FunctionalInterface
    interface Request<T> {
        T send() throws InterruptedException;
    }

    /// Checks a job on one of its nodes, and compares it with its stored state. Changes nothing.
    public static StreamPreview dryRun(DistributedRuntime runtime, StreamSpec spec) throws InterruptedException {
        return check(runtime, spec, "dry-run").preview();
    }

    /// Checks a job, and starts it.
    public static SubmittedStream submit(DistributedRuntime runtime, StreamSpec spec) throws InterruptedException {
        return submit(runtime, spec, UUID.randomUUID().toString());
    }

    /// As [#submit(DistributedRuntime, StreamSpec)]. Repeating the newest submission with its key has no further
    /// effect.
    public static SubmittedStream submit(DistributedRuntime runtime, StreamSpec spec, String idempotencyKey)
            throws InterruptedException {
        return submitAs(runtime, spec, HexFormat.of().toHexDigits(StableHash.of(idempotencyKey), 12));
    }

    static SubmittedStream submitAs(DistributedRuntime runtime, StreamSpec given, String submission)
            throws InterruptedException {
        StreamSpec spec = given.pinned(runtime);
        StreamPlan.Checked checked = check(runtime, spec, submission);
        checked.preview().refuseMisfits();
        StreamPlan plan = new StreamPlan(
                checked.preview().name(),
                spec.json(),
                submission,
                checked.preview().delivery(),
                new SpecReader(spec, submission).staffing,
                checked.store());
        MasterClient master = new MasterClient(runtime, StreamKind.STREAM);
        return ask(() -> {
            master.ensure(plan.checkpoints(), PATIENCE);
            return new SubmittedStream(
                    runtime,
                    master,
                    master.jobs(new MasterRequest.Submit(submission, plan), PATIENCE)
                            .getFirst()
                            .id());
        });
    }

    private static StreamPlan.Checked check(DistributedRuntime runtime, StreamSpec spec, String submission)
            throws InterruptedException {
        Placement placement;
        try {
            placement = new SpecReader(spec, submission).staffing.placement();
        } catch (IllegalArgumentException e) {
            placement = Placement.ANY; // the node reports it with the other mistakes
        }
        Call<String> check = StreamFunctionsCalls.check(spec.json(), submission).on(placement);
        String checked = ask(() -> {
            JobUser.admitCheck(runtime, StreamKind.STREAM, SpecPaths.of(spec.values));
            return JobCheck.DEFAULT.run(runtime, check);
        });
        return Messages.read(checked, StreamPlan.Checked.class);
    }

    /// Finds a job by its id or name.
    public static Optional<SubmittedStream> find(DistributedRuntime runtime, String job) throws InterruptedException {
        return jobs(runtime).stream()
                .filter(status -> status.id().equals(job) || status.name().equals(job))
                .findAny()
                .map(status -> new SubmittedStream(runtime, new MasterClient(runtime, StreamKind.STREAM), status.id()));
    }

    /// All stream jobs, in the order of their submission. Empty if the cluster has never had one.
    public static List<StreamStatus> jobs(DistributedRuntime runtime) throws InterruptedException {
        return jobsWithOwners(runtime).stream().map(OwnedStream::status).toList();
    }

    /// As [#jobs], with the owner of each. Both have only the jobs that the policy lets the caller see.
    public static List<OwnedStream> jobsWithOwners(DistributedRuntime runtime) throws InterruptedException {
        return ifLed(runtime, new MasterRequest.Jobs("")).orElse(null) instanceof MasterAnswer.Jobs(List<JobView> jobs)
                ? jobs.stream().map(OwnedStream::of).toList()
                : List.of();
    }

    /// Lists the jobs repeatedly. It remembers the master's node, so each list takes one call.
    @FunctionalInterface
    public interface Listing {
        /// All stream jobs. Throws a [StreamException] if no master answers.
        List<StreamStatus> jobs() throws InterruptedException;

        /// The same with the owner of each, as far as this listing knows it.
        default List<OwnedStream> jobsWithOwners() throws InterruptedException {
            return jobs().stream().map(job -> new OwnedStream(job, "")).toList();
        }
    }

    /// A listing for a caller that polls.
    public static Listing listing(DistributedRuntime runtime) {
        MasterClient master = new MasterClient(runtime, StreamKind.STREAM);
        return new Listing() {
            @Override
            public List<StreamStatus> jobs() throws InterruptedException {
                return jobsWithOwners().stream().map(OwnedStream::status).toList();
            }

            @Override
            public List<OwnedStream> jobsWithOwners() throws InterruptedException {
                return ask(() -> master.jobs(new MasterRequest.Jobs(""), PATIENCE)).stream()
                        .map(OwnedStream::of)
                        .toList();
            }
        };
    }

    /// A node that can run workers of streams.
    ///
    /// @param slots how many it can run: its resource `stream-slots`, or the number of its processors
    /// @param jobs the ids of the jobs that use them
    public record WorkerNode(String node, int slots, int used, List<String> jobs) {}

    /// The nodes that can run workers of streams. Empty if the cluster has never had a stream job.
    public static List<WorkerNode> workers(DistributedRuntime runtime) throws InterruptedException {
        return ifLed(runtime, new MasterRequest.Workers()).orElse(null)
                        instanceof MasterAnswer.Workers(List<NodeSlots> nodes)
                ? nodes.stream()
                        .map(each -> new WorkerNode(each.node().name(), each.size(), each.used(), each.jobs()))
                        .toList()
                : List.of();
    }

    /// Starts a master of streams, unless there is one. It resumes the jobs whose records are in the store: this is
    /// needed after all nodes were down at once, unless they set `jobs.store`.
    public static void startMaster(DistributedRuntime runtime, String store, Map<String, String> options)
            throws InterruptedException {
        MasterClient master = new MasterClient(runtime, StreamKind.STREAM);
        StoreSettings wanted = new StoreSettings(store, options);
        Optional<StoreSettings> other = ask(() -> {
            master.ensure(wanted, PATIENCE);
            return master.look().leader().map(MasterClient.Leader::settings).filter(used -> !used.equals(wanted));
        });
        if (other.isPresent()) {
            throw new StreamException(
                    StreamException.Kind.REQUEST,
                    "the master of streams already keeps its records in "
                            + other.get().text() + ", not in " + wanted.text()
                            + "; to change that, stop all nodes, and start a master before the first job");
        }
    }

    /// The node that has the master of streams, if one answers.
    public static Optional<NodeId> master(DistributedRuntime runtime) throws InterruptedException {
        return new MasterClient(runtime, StreamKind.STREAM).find();
    }

    /// Asks the master. If nodes are about to replace a lost one, this waits for it.
    private static Optional<MasterAnswer> ifLed(DistributedRuntime runtime, MasterRequest request)
            throws InterruptedException {
        MasterClient master = new MasterClient(runtime, StreamKind.STREAM);
        return ask(() -> {
            return master.settled(PATIENCE).expectsMaster()
                    ? Optional.of(master.ask(request, PATIENCE))
                    : Optional.empty();
        });
    }

    static <T> T ask(Request<T> request) throws InterruptedException {
        try {
            return request.send();
        } catch (JobException e) {
            throw new StreamException(StreamException.Kind.REQUEST, e.reason(), e);
        } catch (CallFailedException e) {
            JobException.denialIn(e.failure()).ifPresent(denial -> {
                throw new StreamException(StreamException.Kind.REQUEST, denial.reason(), denial);
            });
            String message = e.failure().message();
            int own = message.indexOf("HYP-STREAM-");
            throw own < 0
                    ? new StreamException(
                            StreamException.Kind.REQUEST, e.failure().code() + " " + message, e)
                    : StreamException.of(message.substring(own), StreamException.Kind.REQUEST);
        }
    }
}
