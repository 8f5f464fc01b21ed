package dev.hypha.blobs.internal;

import java.time.Duration;

/// What other nodes may know of a [Lease].
public record LeaseInfo(String name, long bytes, boolean file, String owner, boolean kept, Duration remaining) {}
