package dev.hypha.stream;

import java.time.Instant;

/// A span of event time.
///
/// @param start its first moment
/// @param end the first moment after it
public record Window(Instant start, Instant end) {
    /// A window from milliseconds since 1970.
    public static Window of(long start, long end) {
        return new Window(Instant.ofEpochMilli(start), Instant.ofEpochMilli(end));
    }
}
