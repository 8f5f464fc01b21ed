package dev.hypha.alerts.replay;

import java.time.Instant;
import java.util.List;

/// A named series, in the order of its times.
///
/// @param name that of its column, or empty
/// @param samples at least one; times may repeat
public record Series(String name, List<Sample> samples) {
    /// A value at a time.
    ///
    /// @param time when it was measured
    /// @param value a finite number
    public record Sample(Instant time, double value) {}
}
