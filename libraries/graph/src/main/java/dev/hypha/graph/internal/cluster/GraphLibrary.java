package dev.hypha.graph.internal.cluster;

import static dev.hypha.spi.internal.DeclaredMetric.counter;
import static dev.hypha.spi.internal.DeclaredMetric.gauge;
import static dev.hypha.spi.internal.DeclaredMetric.histogram;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import java.util.List;

/// The metrics of graph jobs, which [GraphMetrics] provides, and their functions that take no slot.
public final class GraphLibrary implements Library {
    private static final String JOB = "hypha.job.name";

    /// For [java.util.ServiceLoader].
    public GraphLibrary() {}

    @Override
    public String section() {
        return "graph";
    }

    /// The first two last as long as their node, which runs each once at most.
    @Override
    public List<DeclaredFunction> functions() {
        return List.of(
                DeclaredFunction.named("dev.hypha.graph.lead").withoutSlot(),
                DeclaredFunction.named("dev.hypha.graph.attend").withoutSlot(),
                DeclaredFunction.named("dev.hypha.graph.serve").alsoForReaders());
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(
                counter("hypha.graph.supersteps", "{superstep}", "Supersteps that a graph job has completed.")
                        .by(JOB),
                counter("hypha.graph.messages", "{message}", "Values that have arrived along the edges of a graph job.")
                        .by(JOB),
                gauge("hypha.graph.active", "{vertex}", "Vertices of a graph job that its current superstep computes.")
                        .by(JOB),
                gauge("hypha.graph.waiting", "{job}", "Graph jobs that wait for workers.")
                        .by(JOB),
                gauge("hypha.graph.failed", "{job}", "On the master: 1 if the newest graph job of a name has failed.")
                        .by(JOB),
                gauge(
                                "hypha.graph.backlog",
                                "By",
                                "Bytes from other workers that this node has yet to process. A slow one has some most often.")
                        .by(JOB),
                histogram("hypha.graph.superstep.duration", "s", "Time until all workers have completed a superstep."),
                histogram(
                        "hypha.graph.checkpoint.duration",
                        "s",
                        "Time from the beginning of a graph job's checkpoint until it is complete."),
                histogram(
                        "hypha.graph.recovery.duration",
                        "s",
                        "Time from a lost worker, or from the start of a further driver, until a graph job has loaded"
                                + " its graph and its state."));
    }
}
