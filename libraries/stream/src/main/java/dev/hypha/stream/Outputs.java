package dev.hypha.stream;

import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.spi.Sink;

/// Where the streams of a program end.
public final class Outputs {
    private final Plan plan;

    /// The name of an output, for [EventStream#to].
    @SuppressWarnings("UnusedTypeParameter") // it lets the compiler match the sink with its stream
    public record Output<T>(String name) {}

    Outputs(Plan plan) {
        this.plan = plan;
    }

    /// Declares an output. The job connects a sink to its name.
    public <T> Output<T> sink(String name) {
        return new Output<>(name);
    }

    /// Declares an output with a sink, which the job may override.
    public <T> Output<T> sink(String name, Sink<T> sink) {
        plan.sinks().put(name, sink);
        return sink(name);
    }
}
