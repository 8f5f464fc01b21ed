package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits for a node to check a job before it is submitted.
///
/// A check may wait for a slot, and then loads classes, runs code of the application and reads stores. So it gets far
/// more time than an answer of the master. Membership notices a node that has failed, and stores have their own
/// timeouts.
///
/// @param timeout the longest time of a check
/// @param notice the time between two lines in the log while it lasts
public record JobCheck(Duration timeout, Duration notice) {
    /// The times of all kinds of jobs.
    public static final JobCheck DEFAULT = new JobCheck(Duration.ofMinutes(5), Duration.ofSeconds(20));

    private static final Logger LOG = LoggerFactory.getLogger(JobCheck.class);

    /// Runs a check, and returns its result. An interruption cancels it.
    ///
    /// @throws JobException if it takes too long, or the policy refuses it
    /// @throws CallFailedException if it fails in another way
    public <T> T run(DistributedRuntime runtime, Call<T> check) throws InterruptedException {
        JoinHandle<T> call = runtime.spawn(check.within(timeout));
        try {
            for (Duration waited = notice; call.outcome(notice).isEmpty(); waited = waited.plus(notice)) {
                LOG.warn("the check of the job has taken {} s so far; {}", waited.toSeconds(), whereToLook(call));
            }
            return call.join();
        } catch (InterruptedException e) {
            call.cancel();
            throw e;
        } catch (CallFailedException e) {
            if (e.failure() instanceof Failure.TimedOut late) {
                throw new JobException(
                        JobException.Kind.MASTER,
                        "the job has not started, because no node has checked it within "
                                + late.timeout().toSeconds() + " s: " + reason(late.phase()),
                        Optional.of(late));
            }
            Optional<JobException> denial = JobException.denialIn(e.failure());
            throw denial.isPresent() ? denial.get() : e;
        }
    }

    private static String whereToLook(JoinHandle<?> call) {
        return "'hypha task explain " + call.id() + "' says what it waits for";
    }

    private static String reason(Failure.TimedOut.Phase phase) {
        return switch (phase) {
            case PLACING -> "no node that may run it was connected; see 'hypha node ls'";
            case QUEUED -> "its node had no free slot; see 'hypha task ls'";
            case RUNNING ->
                "the check was still running; see whether the node is overloaded, and whether the job's code, its"
                        + " input or its store waits for a server";
        };
    }
}
