package dev.hypha.alerts.internal.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Optional;

/// The name of a series.
public record SeriesKey(Metric metric, Optional<String> node, Optional<String> function) {
    static SeriesKey ofNode(Metric metric, String node) {
        return new SeriesKey(metric, Optional.of(node), Optional.empty());
    }

    static SeriesKey ofFunction(Metric metric, String function) {
        return new SeriesKey(metric, Optional.empty(), Optional.of(function));
    }

    /// The name that the series of all nodes have in common.
    SeriesKey onAnyNode() {
        return new SeriesKey(metric, Optional.empty(), function);
    }

    String text() {
        return metric.rule() + " " + node.orElse("") + " " + function.orElse("");
    }

    /// The screen of the console that shows more.
    String link() {
        return function.map(it -> "tasks?function=" + URLEncoder.encode(it, UTF_8))
                .orElse("nodes");
    }
}
