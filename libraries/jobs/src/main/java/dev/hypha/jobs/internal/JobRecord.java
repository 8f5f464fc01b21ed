package dev.hypha.jobs.internal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The stored state of a job, from which another master can continue.
///
/// @param id the job's id
/// @param plan the job
/// @param state the job's state
/// @param attempt the number of its current driver, 0 for none yet; no two drivers of a job have the same number
/// @param attemptsBefore the number of drivers that it had when it last made progress, or was resumed after an end;
///     those do not count towards the limit
/// @param submitted when it was submitted
/// @param end the job's outcome, if it has ended
/// @param owner the identities of its owner; none if that is unknown
public record JobRecord(
        String id,
        JobPlan plan,
        JobState state,
        int attempt,
        int attemptsBefore,
        Instant submitted,
        Optional<JobEnding> end,
        List<String> owner) {
    /// Copies the list.
    public JobRecord {
        owner = owner == null ? List.of() : List.copyOf(owner); // earlier releases have none
    }

    /// The record of a job that a master learns about from its driver.
    ///
    /// @param before the record of an earlier driver, if the master has one
    static JobRecord reported(MasterRequest.Report report, Optional<JobRecord> before, Instant now) {
        int attempt = report.of().attempt();
        return new JobRecord(
                report.of().job(),
                report.plan(),
                JobState.after(report.order()),
                attempt,
                Math.min(before.map(JobRecord::attemptsBefore).orElse(attempt), attempt - 1),
                before.map(JobRecord::submitted).orElse(now),
                Optional.empty(),
                before.filter(_ -> report.owner().isEmpty())
                        .map(JobRecord::owner)
                        .orElse(report.owner()));
    }

    JobRecord ownedBy(List<String> other) {
        return new JobRecord(id, plan, state, attempt, attemptsBefore, submitted, end, other);
    }

    /// Gives up the current driver, whose next report gets the order to stop.
    JobRecord withoutDriver() {
        return new JobRecord(id, plan, state, attempt + 1, attemptsBefore + 1, submitted, end, owner);
    }

    JobRecord in(JobState other) {
        return new JobRecord(id, plan, other, attempt, attemptsBefore, submitted, end, owner);
    }

    JobRecord ended(JobEnding with) {
        return new JobRecord(id, plan, with.how(), attempt, attemptsBefore, submitted, Optional.of(with), owner);
    }

    JobRecord driven() {
        return new JobRecord(
                id, plan, JobState.RUNNING, attempt + 1, attemptsBefore, submitted, Optional.empty(), owner);
    }

    /// Resumes the job after an end: drivers are numbered on, and earlier ones no longer count.
    JobRecord again() {
        return new JobRecord(id, plan, JobState.RUNNING, attempt, attempt, submitted, Optional.empty(), owner);
    }

    /// Resumes the job with another plan.
    JobRecord again(JobPlan changed) {
        return new JobRecord(id, changed, state, attempt, attemptsBefore, submitted, end, owner).again();
    }

    /// The record of a job whose current driver works well, so that it and earlier ones do not count.
    JobRecord steady() {
        return new JobRecord(id, plan, state, attempt, attempt, submitted, end, owner);
    }

    /// The number of drivers that count towards the limit.
    int attempts() {
        return attempt - attemptsBefore;
    }
}
