package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import java.time.Duration;

/// Where a source finds its objects.
///
/// @param period the pause between two listings
public record BucketInput(ObjectPath path, Duration period) {
    public static final Duration DEFAULT_PERIOD = Duration.ofSeconds(10);
}
