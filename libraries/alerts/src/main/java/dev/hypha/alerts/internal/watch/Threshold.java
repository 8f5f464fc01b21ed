package dev.hypha.alerts.internal.watch;

import dev.hypha.console.spi.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A limit that a user has set.
///
/// @param node a pattern
/// @param function a pattern
/// @param isUpper whether values above the limit are bad; otherwise those below
/// @param least how long the limit must be passed
public record Threshold(
        String name,
        Metric metric,
        Optional<String> node,
        Optional<String> function,
        double limit,
        boolean isUpper,
        Duration least,
        Finding.Severity severity) {

    /// The symptom of a series whose latest sample is beyond the limit.
    Optional<Symptom> check(WatchedSeries series, Instant now) {
        SeriesKey key = series.key();
        double value = series.recent().value(0);
        // Samples are kept as floats, and one that equals the limit has not passed it.
        if (key.metric() != metric
                || (isUpper ? value <= (float) limit : value >= (float) limit)
                || !Names.matches(node, key.node())
                || !Names.matches(function, key.function())) {
            return Optional.empty();
        }
        String title = name + ": "
                + Stream.concat(key.function().map(Names::withoutPackage).stream(), key.node().stream())
                        .collect(Collectors.joining(" on "));
        String reason = metric.measure() + metric.text(value) + "; the limit is " + metric.text(limit) + ".";
        return Optional.of(new Symptom(
                name + " " + key.text(),
                name,
                new Finding(severity, title, reason, key.link()),
                key.node(),
                key.function(),
                now,
                Optional.of(new Symptom.Measured(key, value, new Range(limit, isUpper ? 0 : limit, limit)))));
    }
}
