package dev.hypha.stream.internal.operator;

import dev.hypha.stream.Late;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.Window;
import dev.hypha.stream.internal.data.Shape;
import java.time.Instant;
import java.util.function.Supplier;

/// A step that aggregates windows.
public record Aggregation(
        KeySelector key, Windowing windows, Supplier<Cells> cells, Results results, boolean failsOnLate)
        implements KeyedOperator.Blueprint {
    /// Creates the result of a key in a window.
    @FunctionalInterface
    public interface Results {
        Object create(Object key, Object window, Object value);
    }

    @Override
    public Shape shape() {
        return cells.get().shape().withKey(key.codec()).with("window", windows.text());
    }

    @Override
    public KeyedOperator create(StepContext context) {
        return switch (windows) {
            case Windowing.Grid grid -> new WindowOperator(context, this, grid);
            case Windowing.Sessions(long gap) -> new SessionOperator(context, this, gap);
        };
    }

    void late(Object event, long time, Window missed, StepContext context) {
        if (failsOnLate) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    "an event of " + Instant.ofEpochMilli(time) + " is too late for the window of the "
                            + context.label() + " that ends at " + missed.end()
                            + "; allow more disorder in timedBy, or use lateTo");
        }
        context.setAside(new Late<>(event, missed));
    }
}
