package dev.hypha.stream.internal.cluster;

import static dev.hypha.spi.internal.DeclaredMetric.gauge;

import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import java.util.List;

/// The metrics of stream jobs, which [DriverMetrics] provides.
public final class StreamLibrary implements Library {
    private static final String JOB = "hypha.job.name";

    /// For [java.util.ServiceLoader].
    public StreamLibrary() {}

    @Override
    public String section() {
        return "stream";
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(
                gauge(
                                "hypha.stream.events",
                                "{event}",
                                "Events that a stream job has read. It goes back to the checkpoint after a loss.")
                        .by(JOB),
                gauge("hypha.stream.results", "{result}", "Results of a stream job that its sinks have.")
                        .by(JOB),
                gauge("hypha.stream.late", "{event}", "Late events of a stream job.")
                        .by(JOB),
                gauge("hypha.stream.broken", "{record}", "Records in the input of a stream job that were not events.")
                        .by(JOB),
                gauge("hypha.stream.lag", "s", "How far the event time of a stream job is behind the clock.")
                        .by(JOB),
                gauge("hypha.stream.checkpoint.age", "s", "Time since the newest checkpoint of a stream job.")
                        .by(JOB));
    }
}
