package dev.hypha.spi;

import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.NodeLog;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Passes measurements from the services of a node to the listeners that export metrics. Either side may register
/// first. Metrics are identified by their names in `docs/metrics.md`. One that no library declares is not
/// exported, and the log says so once. Thread safe.
public final class ServiceMetrics {
    private final Map<String, Supplier<Map<String, Long>>> sources = new ConcurrentHashMap<>();
    private final Map<String, DoubleConsumer> histograms = new ConcurrentHashMap<>();
    private final Libraries libraries = Libraries.find();
    private final Set<String> checked = ConcurrentHashMap.newKeySet();

    /// Creates an object without metrics.
    public ServiceMetrics() {}

    /// Sets the source of a counter or gauge that has one attribute besides the node.
    ///
    /// @param metric its name
    /// @param source returns the current values by the value of the attribute; must not block
    public void provideEach(String metric, Supplier<Map<String, Long>> source) {
        checkDeclared(metric, false);
        sources.put(metric, source);
    }

    /// Sets the source of a counter or gauge that has one value for the node.
    ///
    /// @param metric its name
    /// @param source returns the current value; must not block
    public void provide(String metric, LongSupplier source) {
        provideEach(metric, () -> Map.of("", source.getAsLong()));
    }

    /// Reads a counter or gauge.
    ///
    /// @param metric its name
    /// @return its values; none if it has no source
    public Map<String, Long> read(String metric) {
        return sources.getOrDefault(metric, Map::of).get();
    }

    /// Adds a receiver for the values of a histogram.
    ///
    /// @param metric its name
    /// @param receiver called by the thread that records
    public void listen(String metric, DoubleConsumer receiver) {
        histograms.merge(metric, receiver, DoubleConsumer::andThen);
    }

    /// Records a value of a histogram.
    ///
    /// @param metric its name
    /// @param value in the metric's unit
    public void record(String metric, double value) {
        checkDeclared(metric, true);
        histograms.getOrDefault(metric, _ -> {}).accept(value);
    }

    private void checkDeclared(String metric, boolean histogram) {
        if (checked.contains(metric) || !checked.add(metric)) { // `contains` takes no lock
            return;
        }
        Optional<DeclaredMetric> declared = libraries.metric(metric);
        if (declared.isEmpty() || (declared.get().kind() == DeclaredMetric.Kind.HISTOGRAM) != histogram) {
            NodeLog.of(ServiceMetrics.class)
                    .warn(
                            "HYP-OBS-002 the metric {} is not exported, because no library declares it as a {}; add it"
                                    + " to Library.metrics(), and list that class in META-INF/services/{}",
                            metric,
                            histogram ? "histogram" : "counter or gauge",
                            Library.class.getName());
        }
    }
}
