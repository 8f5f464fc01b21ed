package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.state.Resumption;

/// What all workers of one execution start with.
///
/// @param id unique among all executions of the job
/// @param program the fingerprint of the driver's plan
public record Launch(String id, long program, Resumption.Point point) {}
