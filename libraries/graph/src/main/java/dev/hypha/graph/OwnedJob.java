package dev.hypha.graph;

/// A graph job on a cluster, and whose it is.
///
/// @param status the job
/// @param owner the identity that has submitted it or taken it over; empty if that was not stored
public record OwnedJob(JobStatus status, String owner) {}
