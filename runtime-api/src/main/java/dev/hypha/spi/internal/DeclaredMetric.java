package dev.hypha.spi.internal;

import java.util.Optional;

/// A metric that a [Library] provides. Each of its values has the node as an attribute.
///
/// @param name dotted, such as `hypha.stream.late`
/// @param kind the kind of its values
/// @param unit by UCUM, such as `s` or `{event}`
/// @param description one sentence
/// @param attribute the key of a second attribute, such as `hypha.job.name`
public record DeclaredMetric(String name, Kind kind, String unit, String description, Optional<String> attribute) {
    /// The kind of a metric's values.
    public enum Kind {
        /// A sum that only grows; read on demand.
        COUNTER,
        /// A current value; read on demand.
        GAUGE,
        /// A distribution; recorded when its values occur.
        HISTOGRAM
    }

    /// Refuses an attribute that could have no values.
    public DeclaredMetric {
        if (kind == Kind.HISTOGRAM && attribute.isPresent()) {
            throw Libraries.refusal("the histogram " + name + " has the attribute " + attribute.get()
                    + ", but histograms have only the node; remove it");
        }
    }

    /// A counter with one value for each node.
    public static DeclaredMetric counter(String name, String unit, String description) {
        return new DeclaredMetric(name, Kind.COUNTER, unit, description, Optional.empty());
    }

    /// A gauge with one value for each node.
    public static DeclaredMetric gauge(String name, String unit, String description) {
        return new DeclaredMetric(name, Kind.GAUGE, unit, description, Optional.empty());
    }

    /// A histogram for each node.
    public static DeclaredMetric histogram(String name, String unit, String description) {
        return new DeclaredMetric(name, Kind.HISTOGRAM, unit, description, Optional.empty());
    }

    /// The same counter or gauge, with one value for each value of an attribute.
    public DeclaredMetric by(String key) {
        return new DeclaredMetric(name, kind, unit, description, Optional.of(key));
    }
}
