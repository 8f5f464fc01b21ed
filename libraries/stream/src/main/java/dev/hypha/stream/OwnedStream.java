package dev.hypha.stream;

import dev.hypha.jobs.internal.JobView;

/// A stream job on a cluster, and whose it is.
///
/// @param status the job
/// @param owner the identity that has submitted it or taken it over; empty if that was not stored
public record OwnedStream(StreamStatus status, String owner) {
    static OwnedStream of(JobView job) {
        return new OwnedStream(StreamStatus.of(job), job.ownerName());
    }
}
