package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import java.time.Duration;
import java.util.Optional;

/// Where a source finds its objects.
///
/// @param period the pause between two listings
/// @param isSorted whether the rows of each object are in the order of their times, if the user has said so
public record BucketInput(ObjectPath path, Duration period, Optional<Boolean> isSorted) {
    public static final Duration DEFAULT_PERIOD = Duration.ofSeconds(10);
}
