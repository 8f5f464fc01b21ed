package dev.hypha.cli.internal.job;

import dev.hypha.DistributedRuntime;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.JobWish;
import dev.hypha.spi.Catalogue;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What `hypha job` needs of one kind of job. [JobCommand#KINDS] lists the kinds.
///
/// Methods throw the exceptions of the kind's library. If the master is the reason, their cause is a `JobException`.
interface JobCommands {
    /// The value of the JSON field `kind`, such as `graph`.
    String kind();

    /// What messages call a job of this kind, such as `graph job`.
    String noun();

    /// The functions that a client calls.
    Catalogue functions();

    /// The message for the user, if a failure is one of this kind's library.
    Optional<String> refusal(Exception failure);

    /// Reads a job file.
    ///
    /// @param text its content; empty if it could not be read
    /// @return empty if the file is not of this kind
    Optional<Submission> read(Path file, Optional<String> text, SubmitOptions options, JobOutput output);

    /// All jobs. Empty if there is no master.
    List<Summary> list(DistributedRuntime runtime) throws InterruptedException;

    /// Whether a master answers. Without one, jobs may be stored that [#list] does not know.
    boolean hasMaster(DistributedRuntime runtime) throws InterruptedException;

    /// Finds a job by its id or name, and throws if there is none.
    Job find(DistributedRuntime runtime, String job) throws InterruptedException;

    /// The nodes that can run workers. Empty if there is no master.
    List<Worker> workers(DistributedRuntime runtime) throws InterruptedException;

    /// The JSON field that lists [#workers].
    String workersField();

    /// The title of the column with the slots of [#workers].
    String slotsTitle();

    /// Starts the master, unless it runs.
    void startMaster(DistributedRuntime runtime, String store, Map<String, String> options) throws InterruptedException;

    /// A job in a list.
    ///
    /// @param owner empty if it is unknown
    record Summary(
            String id,
            String name,
            JobStatus.State state,
            Instant submitted,
            String owner,
            String progress,
            Map<String, Object> json) {}

    /// A node that can run workers.
    ///
    /// @param jobs the ids of the jobs that use its slots
    record Worker(String node, int slots, int used, List<String> jobs) {}

    /// A part of a job's log.
    ///
    /// @param next the number of the line after these
    record Log(List<String> lines, long next) {}

    /// The answer to a request to pause, resume or cancel.
    ///
    /// @param job the job afterwards
    /// @param isTooLate whether it had ended already, so that the request had no effect
    record Outcome(Summary job, boolean isTooLate) {}

    /// A job file that has been read.
    interface Submission {
        /// Whether a dry run asks the cluster, if the user has named one.
        boolean isCheckedOnCluster();

        /// Prints the plan, and checks it on this machine.
        void dryRun();

        /// Submits the job and follows it, or checks it on the cluster.
        ///
        /// @return false if the job has failed or was cancelled
        boolean run(DistributedRuntime runtime) throws InterruptedException;
    }

    /// A job that was submitted.
    interface Job {
        String id();

        JobCommands kind();

        Summary summary() throws InterruptedException;

        /// Prints the status for people, and returns what it has printed.
        Summary printStatus(JobOutput output) throws InterruptedException;

        /// Sentences on what the job does or waits for.
        List<String> explanation() throws InterruptedException;

        Log log(long from) throws InterruptedException;

        /// Pauses, resumes or cancels the job.
        Outcome control(JobWish wish, ResumeOptions changes, JobOutput output) throws InterruptedException;

        /// Makes the caller the owner.
        Summary takeOver() throws InterruptedException;

        /// Empty if this kind has no savepoints.
        Optional<Savepoints> savepoints();
    }

    /// The savepoints in the store of a job.
    interface Savepoints {
        List<String> names() throws InterruptedException;

        /// Copies the newest checkpoint, and returns its number.
        long save(String name) throws InterruptedException;

        void delete(String name) throws InterruptedException;
    }
}
