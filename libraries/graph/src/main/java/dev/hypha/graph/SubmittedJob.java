package dev.hypha.graph;

import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.graph.internal.cluster.GraphMaster;
import dev.hypha.jobs.internal.JobChange;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A job on a cluster, as the master knows it. Every method sends a request to the master. All methods may be called
/// from any thread.
public final class SubmittedJob {
    private static final Logger LOG = LoggerFactory.getLogger(SubmittedJob.class);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /// The time in which a new master, which may have no records, can learn of the job from its driver.
    private static final Duration LEARNING = Duration.ofSeconds(5);

    private final GraphMaster master;
    private final String id;

    SubmittedJob(GraphMaster master, JobStatus status) {
        this.master = master;
        this.id = status.id();
    }

    /// The job's unique id.
    ///
    /// @return the job's name with a suffix
    public String id() {
        return id;
    }

    /// The job's status.
    ///
    /// @return the latest status
    /// @throws GraphException if no master answers
    /// @throws InterruptedException if interrupted while waiting
    public JobStatus status() throws InterruptedException {
        return statusWithOwner().status();
    }

    /// The job's status and owner.
    ///
    /// @return the latest status
    /// @throws GraphException if no master answers
    /// @throws InterruptedException if interrupted while waiting
    public OwnedJob statusWithOwner() throws InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            try {
                return master.jobsWithOwners(new MasterRequest.Jobs(id)).getFirst();
            } catch (GraphException e) {
                if (!mayBeUnknown(e) || System.nanoTime() - begun > LEARNING.toNanos()) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private static boolean mayBeUnknown(GraphException refusal) {
        return refusal.kind() == Kind.JOB && !JobException.isDenial(refusal);
    }

    /// Makes the caller the owner. The job is not interrupted.
    ///
    /// @return the job's status
    /// @throws GraphException if the policy refuses it, or no master answers
    /// @throws InterruptedException if interrupted while waiting
    public OwnedJob takeOver() throws InterruptedException {
        return master.jobsWithOwners(new MasterRequest.TakeOver(id)).getFirst();
    }

    private JobStatus ask(MasterRequest request) throws InterruptedException {
        return master.jobs(request).getFirst();
    }

    private JobStatus change(JobChange change) throws InterruptedException {
        MasterRequest request = new MasterRequest.Change(id, change);
        try {
            return ask(request);
        } catch (GraphException e) {
            if (!mayBeUnknown(e)) {
                throw e;
            }
            status(); // the master may not know the job yet
            return ask(request);
        }
    }

    /// The reason why the job has not begun.
    ///
    /// @return such as `waits for slots that other jobs have`; empty if it is not waiting
    /// @throws GraphException if no master answers
    /// @throws InterruptedException if interrupted while waiting
    public Optional<String> waitsFor() throws InterruptedException {
        return GraphMaster.waits(log(0).lines());
    }

    /// The job's log: drivers, executions, lost workers, checkpoints that failed. The master keeps the last 500 lines
    /// in memory, so they are lost with it.
    ///
    /// @param from the number of the first line to return, 0 for all lines that are still kept
    /// @return the lines
    /// @throws GraphException if no master answers
    /// @throws InterruptedException if interrupted while waiting
    public Log log(long from) throws InterruptedException {
        return master.ask(new MasterRequest.Logs(id, from)) instanceof MasterAnswer.Lines(List<String> lines, long next)
                ? new Log(lines, next)
                : new Log(List.of(), from);
    }

    /// A part of a job's log.
    ///
    /// @param lines the lines, oldest first
    /// @param next the number of the line after them
    public record Log(List<String> lines, long next) {
        /// Copies the list.
        public Log {
            lines = List.copyOf(lines);
        }

        /// The warnings among the lines, such as that a limit has cut the job off.
        ///
        /// @return each once, beginning with its code
        public List<String> warnings() {
            return lines.stream()
                    .flatMap(line -> Warnings.in(line).stream())
                    .distinct()
                    .toList();
        }
    }

    /// Pauses the job at the next barrier between supersteps, after a checkpoint if it makes any; workers keep
    /// their memory. If the cluster stops meanwhile, the job continues from there when it is resumed.
    ///
    /// @return the job's status
    /// @throws GraphException if it has ended, or no master answers
    /// @throws InterruptedException if interrupted while waiting
    public JobStatus pause() throws InterruptedException {
        return change(JobChange.PAUSE);
    }

    /// Resumes the job. A job that has failed or was cancelled continues from its last checkpoint.
    ///
    /// @return the job's status
    /// @throws GraphException if no master answers
    /// @throws InterruptedException if interrupted while waiting
    public JobStatus resume() throws InterruptedException {
        return change(JobChange.RESUME);
    }

    /// Ends the job without results at the next barrier. Its checkpoints remain.
    ///
    /// @return the job's status
    /// @throws GraphException if no master answers
    /// @throws InterruptedException if interrupted while waiting
    public JobStatus cancel() throws InterruptedException {
        return change(JobChange.CANCEL);
    }

    /// Pauses, resumes or cancels the job.
    ///
    /// @param wish which of these
    /// @return the job's status
    /// @throws GraphException if no master answers
    /// @throws InterruptedException if interrupted while waiting
    public JobStatus request(JobWish wish) throws InterruptedException {
        return switch (wish) {
            case PAUSE -> pause();
            case RESUME -> resume();
            case CANCEL -> cancel();
        };
    }

    /// Waits for the job's end, and logs its warnings in this process.
    ///
    /// @return the statistics of the job
    /// @throws GraphException if it failed or was cancelled, or no master answers; the message has the reason
    /// @throws InterruptedException if interrupted while waiting; the job continues
    public JobResult join() throws InterruptedException {
        while (true) {
            JobStatus status = status();
            if (status.state().isEnd()) {
                logWarnings();
                return status.resultOrThrow();
            }
            Thread.sleep(PAUSE);
        }
    }

    private void logWarnings() throws InterruptedException {
        try {
            log(0).warnings().forEach(warning -> LOG.warn("{} (job {})", warning, id));
        } catch (GraphException e) {
            LOG.debug("the log of the job {} cannot be read", id, e); // its result is known all the same
        }
    }
}
