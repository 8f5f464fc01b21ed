/// Metrics and traces of runtimes.
///
/// [RuntimeMetrics] counts, for any [MetricsProvider]: OpenTelemetry's API in this artifact, others in separate
/// artifacts. [RuntimeTraces] creates spans by OpenTelemetry's API. Neither needs an SDK: the operator of the
/// application provides one. `docs/metrics.md` lists the metrics and the attributes.
@NullMarked
package dev.hypha.observability;

import org.jspecify.annotations.NullMarked;
