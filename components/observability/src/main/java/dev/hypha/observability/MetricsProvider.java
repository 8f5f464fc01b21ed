package dev.hypha.observability;

import io.opentelemetry.api.common.Attributes;

/// The destination of metrics. Implement this to use another metrics library.
///
/// Sums and gauges are read by the exporter, when it exports; only distributions are recorded while calls run. So a
/// provider has little work during calls. Its methods may be called from any thread.
public interface MetricsProvider extends AutoCloseable {
    /// Registers a metric whose values are read on demand.
    ///
    /// @param metric a metric of any kind except [Metric.Kind#HISTOGRAM]
    /// @param reading supplies its values; may be called from any thread, often, until the provider is closed
    void register(Metric metric, Reading reading);

    /// Registers a distribution.
    ///
    /// @param metric a metric of the kind [Metric.Kind#HISTOGRAM]
    /// @return the recorder of its values
    Histogram histogram(Metric metric);

    /// Removes everything that was registered.
    @Override
    void close();

    /// Supplies the values of a metric.
    interface Reading {
        /// Reports all current values.
        ///
        /// @param values receives them
        void read(Values values);
    }

    /// Receives the values of a metric.
    interface Values {
        /// Receives one value. Values with equal attributes are to be added up.
        ///
        /// @param value the value
        /// @param attributes the value's attributes, with the keys that the metric declares
        void add(double value, Attributes attributes);

        /// Receives one count. Above 2^53 its last digits are lost.
        ///
        /// @param value the value
        /// @param attributes the value's attributes, with the keys that the metric declares
        default void add(long value, Attributes attributes) {
            add((double) value, attributes);
        }
    }

    /// A distribution with all its attributes.
    interface Histogram {
        /// Returns the distribution of the values with certain attributes. Callers should keep it, because
        /// this may be slow.
        ///
        /// @param attributes the attributes, with the keys that the metric declares
        /// @return the recorder of such values
        Recorder with(Attributes attributes);
    }

    /// Records values of a distribution.
    interface Recorder {
        /// Records one value. Must be quick and must not block.
        ///
        /// @param value in the unit of the metric
        void record(double value);

        /// Records one value that stands for several, of which it is a sample.
        ///
        /// @param value in the unit of the metric
        /// @param times the number of values that it stands for, at least 1
        default void record(double value, int times) {
            for (int i = 0; i < times; i++) {
                record(value);
            }
        }
    }
}
