package dev.hypha.blobs.internal;

import java.time.Duration;
import java.util.Optional;

/// Asks a worker to keep a value.
///
/// @param keptFor the owner, if the caller is a worker that keeps the value too; empty if the caller is the owner
record Offer(String key, Duration lifetime, Optional<String> keptFor) {}
