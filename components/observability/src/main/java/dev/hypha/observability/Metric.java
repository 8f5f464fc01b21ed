package dev.hypha.observability;

import io.opentelemetry.api.common.AttributeKey;
import java.util.List;

/// One metric, as it is registered with every [MetricsProvider].
///
/// @param name dotted, by OpenTelemetry's naming rules
/// @param kind the kind of its values
/// @param unit by UCUM, such as `s` or `{call}`
/// @param description one sentence
/// @param attributes the keys of the attributes that distinguish its values
public record Metric(String name, Kind kind, String unit, String description, List<AttributeKey<?>> attributes) {
    /// The kind of a metric's values.
    public enum Kind {
        /// A sum that only grows; read on demand.
        COUNTER,
        /// A sum that grows and shrinks, and may be added up over nodes; read on demand.
        UP_DOWN_COUNTER,
        /// A value that has no meaning when it is added up; read on demand.
        GAUGE,
        /// A distribution; recorded when its values occur.
        HISTOGRAM
    }

    /// Copies the list.
    public Metric {
        attributes = List.copyOf(attributes);
    }
}
