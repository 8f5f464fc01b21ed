package dev.hypha.stream.internal.cluster;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.TaskContext;
import dev.hypha.jobs.internal.DrainWatch;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverLink;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.Hosted;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobKind;
import dev.hypha.jobs.internal.JobMetrics;
import dev.hypha.jobs.internal.JobState;
import dev.hypha.jobs.internal.StorePatience;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.internal.driver.Driver;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a driver in a call, and reports to the master.
public final class DriverTask {
    private static final Logger LOG = LoggerFactory.getLogger(DriverTask.class);

    /// How long the driver of a draining node has for a last checkpoint.
    private static final Duration HANDOVER = Duration.ofSeconds(2);

    private final TaskContext task;
    private final StreamPlan plan;
    private final Hosted here;
    private final DriverLink master;
    private final Instant begun = Instant.now();
    private volatile Supplier<StreamProgress> progress =
            () -> StreamProgress.of(StreamProgress.Phase.STARTING, "The driver is opening the checkpoint store.");

    public DriverTask(TaskContext task, JobKind kind, DriverId id, StreamPlan plan) {
        this.task = task;
        this.plan = plan;
        this.here = Hosted.by(task.runtime(), kind);
        this.master = new DriverLink(id, plan, task, kind, this::news);
    }

    /// A job without new input makes no checkpoints, but confirms its last one.
    private StreamPlan.News news(List<NodeId> workers) {
        StreamProgress now = progress.get();
        return new StreamPlan.News(
                task.node(),
                workers,
                now,
                now.checkpointAt().filter(begun::isBefore).isPresent());
    }

    /// Drives the job until it ends, or another driver has it.
    ///
    /// @param work makes the call of a worker from the job's owner and its start
    public void run(Supplier<Job> job, BiFunction<Owner, String, Call<?>> work) throws InterruptedException {
        if (here.enter(master)) {
            try (master;
                    JobMetrics metrics = JobMetrics.of(task.runtime(), plan.name());
                    var _ = new DrainWatch(task, HANDOVER)) {
                master.start();
                StreamPlan.Ending ending =
                        drive(job, work, new DriverMetrics(metrics, master.id().attempt() > 1, () -> progress.get()));
                note(ending.failure().isEmpty() ? ending.progress().line() : ending.failure());
                master.ended(ending);
            } finally {
                here.leave(master);
            }
        }
    }

    private StreamPlan.Ending drive(
            Supplier<Job> opener, BiFunction<Owner, String, Call<?>> work, DriverMetrics metrics)
            throws InterruptedException {
        try {
            Owner owner = master.awaitAdmission();
            Job job = StorePatience.ENDLESS.get(opener::get, () -> master.order() == DriverOrder.CANCEL, line -> {
                note(line);
                progress = () -> StreamProgress.of(
                        StreamProgress.Phase.STARTING, "The driver is opening the checkpoint store: " + line + ".");
            });
            Driver driver = new Driver(
                    job,
                    new ClusterWorkerGroup(task, master, plan.staffing(), start -> work.apply(owner, start)),
                    new Driver.Environment(
                            InstantSource.system(),
                            new SecureRandom(),
                            Thread::startVirtualThread,
                            this::note,
                            this::warn));
            driver.measure(metrics);
            progress = driver::progress;
            master.begin(driver::order);
            driver.run();
            return new StreamPlan.Ending(
                    driver.phase() == StreamProgress.Phase.DONE ? JobState.DONE : JobState.CANCELLED,
                    "",
                    driver.progress());
        } catch (JobException refusal) {
            return plan.ended(JobState.FAILED, refusal.reason());
        } catch (RuntimeException | Error e) {
            ExecutionFailure failure = ExecutionFailure.of("the driver on " + task.node(), e);
            if (failure.why() == ExecutionFailure.Cause.LOST
                    || task.runtime().self().state() != NodeInfo.State.ACTIVE) {
                throw e; // the master starts another driver
            }
            StreamPlan.Ending plain = plan.ended(JobState.FAILED, failure.getMessage());
            return progress.get().phase().isEnd()
                    ? new StreamPlan.Ending(plain.how(), plain.failure(), progress.get())
                    : plain;
        }
    }

    private void warn(String line) {
        LOG.warn("job {}: {}", plan.name(), line);
        master.note(line);
    }

    private void note(String line) {
        LOG.info("job {}: {}", plan.name(), line);
        master.note(line);
    }
}
