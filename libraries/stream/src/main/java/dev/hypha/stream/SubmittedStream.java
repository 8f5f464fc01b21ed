package dev.hypha.stream;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.jobs.internal.JobChange;
import dev.hypha.jobs.internal.JobUser;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterClient;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.stream.internal.cluster.Messages;
import dev.hypha.stream.internal.cluster.StreamPlan;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A stream job on a cluster. Requests return when the master has recorded them; [#status] shows when the job has
/// followed. Thread safe.
public final class SubmittedStream {
    private static final Duration GLANCE = Duration.ofMillis(100);

    private final DistributedRuntime runtime;
    private final MasterClient master;
    private final String id;

    /// A part of a job's log.
    ///
    /// @param next the number of the line after these
    public record Log(List<String> lines, long next) {}

    SubmittedStream(DistributedRuntime runtime, MasterClient master, String id) {
        this.runtime = runtime;
        this.master = master;
        this.id = id;
    }

    /// The id of the job.
    public String id() {
        return id;
    }

    private JobView view(MasterRequest request) throws InterruptedException {
        return StreamCluster.ask(
                () -> master.jobs(request, StreamCluster.PATIENCE).getFirst());
    }

    private StreamPlan plan() throws InterruptedException {
        return (StreamPlan) view(new MasterRequest.Jobs(id)).plan().orElseThrow();
    }

    /// The state and progress of the job.
    public StreamStatus status() throws InterruptedException {
        return StreamStatus.of(view(new MasterRequest.Jobs(id)));
    }

    /// The same, with the job's owner.
    public OwnedStream statusWithOwner() throws InterruptedException {
        return OwnedStream.of(view(new MasterRequest.Jobs(id)));
    }

    /// Makes the caller the owner. A job that runs continues from its last checkpoint, with the caller's rights.
    public OwnedStream takeOver() throws InterruptedException {
        return OwnedStream.of(view(new MasterRequest.TakeOver(id)));
    }

    /// Makes the job stop reading, store its state, and publish its results. It keeps its workers.
    public StreamStatus pause() throws InterruptedException {
        return StreamStatus.of(view(new MasterRequest.Change(id, JobChange.PAUSE)));
    }

    /// Continues a paused, failed or cancelled job.
    public StreamStatus resume() throws InterruptedException {
        return StreamStatus.of(view(new MasterRequest.Change(id, JobChange.RESUME)));
    }

    /// Continues a paused or ended job with a change, such as `spec -> spec.workers(3)`.
    public StreamStatus resume(UnaryOperator<StreamSpec> change) throws InterruptedException {
        StreamPlan plan = plan();
        if (plan.equals(plan.withoutOptions())) { // the caller may only see the job, and the master says so
            return resume();
        }
        return StreamCluster.submitAs(runtime, change.apply(StreamSpec.parse(plan.spec())), plan.submission())
                .resume();
    }

    /// Makes the job commit a last checkpoint, publish its results, and end. Open windows stay in the checkpoint.
    public StreamStatus cancel() throws InterruptedException {
        return StreamStatus.of(view(new MasterRequest.Change(id, JobChange.CANCEL)));
    }

    /// Waits until the job has followed a request to pause or cancel. Returns at once if it is to run.
    public StreamStatus awaitRest() throws InterruptedException {
        return await(status -> status.state() == StreamStatus.State.RUNNING
                || (status.state() == StreamStatus.State.PAUSED
                        && status.progress().phase() == StreamProgress.Phase.PAUSED));
    }

    /// Waits until the job has ended.
    ///
    /// @throws StreamException if it has failed
    public StreamStatus join() throws InterruptedException {
        StreamStatus status = await(_ -> false);
        if (status.failure().isPresent()) {
            throw StreamException.of(status.failure().get(), StreamException.Kind.FAILED);
        }
        return status;
    }

    private StreamStatus await(Predicate<StreamStatus> condition) throws InterruptedException {
        for (StreamStatus status = status(); ; status = status()) {
            if (status.state().isEnd() || condition.test(status)) {
                return status;
            }
            Thread.sleep(GLANCE);
        }
    }

    /// Copies the newest checkpoint under a name, and returns its number. The copy stays until it is deleted.
    public long savepoint(String name) throws InterruptedException {
        return onNode(plan -> StreamFunctionsCalls.savepoint(plan, name));
    }

    /// The names of all savepoints in the job's store.
    public List<String> savepoints() throws InterruptedException {
        return onNode(plan -> StreamFunctionsCalls.savepoints(plan, List.of()));
    }

    /// Deletes a savepoint in the job's store.
    public void deleteSavepoint(String name) throws InterruptedException {
        onNode(plan -> StreamFunctionsCalls.savepoints(plan, List.of(name)));
    }

    private <T> T onNode(Function<String, Call<T>> call) throws InterruptedException {
        StreamPlan plan = plan();
        Call<T> placed = call.apply(
                        Messages.write(plan, JobUser.current().stream().toList()))
                .on(plan.staffing().placement());
        return StreamCluster.ask(() -> runtime.spawn(placed).join());
    }

    /// The job's log from a line on, numbered from 0. The master keeps the last 500 lines.
    public Log log(long from) throws InterruptedException {
        MasterAnswer.Lines lines = (MasterAnswer.Lines)
                StreamCluster.ask(() -> master.ask(new MasterRequest.Logs(id, from), StreamCluster.PATIENCE));
        return new Log(lines.lines(), lines.next());
    }
}
