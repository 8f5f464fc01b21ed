package dev.hypha.jobs.internal;

import java.util.List;

/// The description of a submitted job. The master needs only this part of it; the rest is for the job's own kind.
public interface JobPlan {
    /// The name that the user has given to the job. Several jobs may have the same one.
    String name();

    /// Whether the job may run for ever. Then its name identifies it: a second submission replaces its plan, and its
    /// checkpoints outlive its record. Only drivers that it loses without progress count towards the limit.
    default boolean isEndless() {
        return false;
    }

    /// Whether another plan differs only in how the job is staffed and resumed.
    default boolean isSameWork(JobPlan other) {
        return equals(other);
    }

    /// Whether the job's code may call functions. Its workers then have the rights of the owner that they began with.
    default boolean makesCalls() {
        return false;
    }

    /// The plan for those who may only see the job: options may be secret.
    default JobPlan withoutOptions() {
        return this;
    }

    /// All files, folders and places in buckets that the job names.
    List<JobPath> paths();

    /// The store of the job's checkpoints; [StoreSettings#IN_MEMORY] if it makes none.
    StoreSettings checkpoints();

    /// The scope of the job's checkpoints in that store.
    ///
    /// @param job the job's id
    String scope(String job);

    /// An end that the master decides on, because no driver is left that could report one.
    ///
    /// @param how [JobState#FAILED] or [JobState#CANCELLED]
    /// @param reason the reason, without a code
    JobEnding ended(JobState how, String reason);
}
