package dev.hypha.alerts.internal.watch;

import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.NodeTotals;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// What the console knows of a cluster at one moment.
///
/// @param reports of the workers that have answered, by name
/// @param hasOlderNodes whether some workers have a version that reports no totals
public record Observation(Instant at, Map<String, Report> reports, boolean hasOlderNodes, List<KeyedFinding> findings) {
    /// The answer of a worker.
    ///
    /// @param takesCalls false while it drains, is cordoned or is fenced
    public record Report(long incarnation, boolean takesCalls, NodeTotals totals) {}
}
