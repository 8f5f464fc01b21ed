package dev.hypha.stream;

import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.spi.Source;

/// Where the streams of a program begin.
public final class Inputs {
    private final Plan plan;

    Inputs(Plan plan) {
        this.plan = plan;
    }

    /// Declares an input. The job connects a source to its name.
    public <T> Input<T> events(String name, Class<T> type) {
        return events(name, DataType.of(type));
    }

    /// Declares an input with a source, which the job may override.
    public <T> Input<T> events(String name, Class<T> type, Source<T> source) {
        return events(name, DataType.of(type), source);
    }

    /// Declares an input of a generic type. The job connects a source to its name.
    public <T> Input<T> events(String name, DataType<T> type) {
        return new Input<>(plan, plan.input(name, type), type);
    }

    /// Declares an input of a generic type with a source, which the job may override.
    public <T> Input<T> events(String name, DataType<T> type, Source<T> source) {
        plan.sources().put(name, source);
        return events(name, type);
    }
}
