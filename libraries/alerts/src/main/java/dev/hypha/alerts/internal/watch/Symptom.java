package dev.hypha.alerts.internal.watch;

import dev.hypha.console.spi.Finding;
import java.time.Instant;
import java.util.Optional;

/// One thing that is wrong, and has been for long enough to tell someone.
///
/// @param key stays the same while it lasts
/// @param node empty if it does not single out one
/// @param measured empty for a plain finding
public record Symptom(
        String key,
        String rule,
        Finding finding,
        Optional<String> node,
        Optional<String> function,
        Instant since,
        Optional<Measured> measured) {

    /// The numbers of a symptom, and the series that has them.
    public record Measured(SeriesKey series, double actual, Range range) {}
}
