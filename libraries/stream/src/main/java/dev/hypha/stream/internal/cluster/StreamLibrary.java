package dev.hypha.stream.internal.cluster;

import static dev.hypha.spi.internal.DeclaredMetric.counter;
import static dev.hypha.spi.internal.DeclaredMetric.gauge;
import static dev.hypha.spi.internal.DeclaredMetric.histogram;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import java.util.List;

/// The metrics of stream jobs, which [DriverMetrics] provides, and their functions that take no slot.
public final class StreamLibrary implements Library {
    private static final String JOB = "hypha.job.name";

    /// For [java.util.ServiceLoader].
    public StreamLibrary() {}

    @Override
    public String section() {
        return "stream";
    }

    /// The first two last as long as their node, which runs each once at most.
    @Override
    public List<DeclaredFunction> functions() {
        return List.of(
                DeclaredFunction.named("dev.hypha.stream.lead").withoutSlot(),
                DeclaredFunction.named("dev.hypha.stream.attend").withoutSlot(),
                DeclaredFunction.named("dev.hypha.stream.serve").alsoForReaders(),
                DeclaredFunction.named("dev.hypha.stream.savepoints").alsoForReaders());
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
                        .by(JOB),
                counter("hypha.stream.read", "{event}", "Events that a stream job has read, also again after a loss.")
                        .by(JOB),
                gauge(
                                "hypha.stream.results.waiting",
                                "{result}",
                                "Results of a stream job that its sinks do not have yet.")
                        .by(JOB),
                gauge("hypha.stream.waiting", "{job}", "Stream jobs that wait for workers.")
                        .by(JOB),
                gauge("hypha.stream.failed", "{job}", "On the master: 1 if the newest stream job of a name has failed.")
                        .by(JOB),
                gauge(
                                "hypha.stream.backlog",
                                "By",
                                "Bytes from other workers that this node has yet to process. A slow one has some most often.")
                        .by(JOB),
                histogram("hypha.stream.round.duration", "s", "Time until all workers have completed a round."),
                histogram(
                        "hypha.stream.checkpoint.duration",
                        "s",
                        "Time from the round that takes a stream job's checkpoint until the round that finds it complete."),
                histogram(
                        "hypha.stream.recovery.duration",
                        "s",
                        "Time from a lost worker, or from the start of a further driver, until a stream job has"
                                + " completed a round."));
    }
}
