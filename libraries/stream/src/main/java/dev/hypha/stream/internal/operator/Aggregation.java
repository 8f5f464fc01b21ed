package dev.hypha.stream.internal.operator;

import dev.hypha.stream.Late;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.Window;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Shape;
import dev.hypha.text.RowFields;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/// A step that aggregates windows.
///
/// @param keptEvents their codec, if late ones go to an output
public record Aggregation(
        KeySelector key,
        Windowing windows,
        Supplier<Cells> cells,
        Results results,
        boolean failsOnLate,
        Optional<Codec> keptEvents)
        implements KeyedOperator.Blueprint {
    /// Creates the result of a key in a window.
    @FunctionalInterface
    public interface Results {
        Object create(Object key, Object window, Object value);
    }

    /// Describes a sum that has left the range of a `long`.
    static StreamException overflow(Object key, long time, StepContext context) {
        return new StreamException(
                StreamException.Kind.FAILED,
                "the sum of the " + context.label() + " for the key '"
                        + RowFields.shown(key.toString()) + "' exceeds 64 bits in the window that contains "
                        + Instant.ofEpochMilli(time)
                        + "; filter values that are wrong, or use sumOfDoubles");
    }

    @Override
    public Shape shape() {
        return cells.get().shape().withKey(key.codec()).with("window", windows.text());
    }

    @Override
    public KeyedOperator create(StepContext context) {
        return switch (windows) {
            case Windowing.Grid grid -> new WindowOperator(context, this, grid);
            case Windowing.Sessions sessions -> new SessionOperator(context, this, sessions);
        };
    }

    /// Handles a late event, and returns whether the program has an output for it.
    boolean late(Object event, long time, Window missed, long eventTime, StepContext context) {
        if (failsOnLate) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    "an event of " + Instant.ofEpochMilli(time) + " is too late for the window of the "
                            + context.label() + " that ends at " + missed.end()
                            + "; allow more disorder in timedBy, or use lateTo");
        }
        boolean isKept = context.setAside(new Late<>(event, missed));
        if (!isKept && eventTime == Long.MAX_VALUE) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    "the job had reached the end of its input and closed all windows, so the " + context.label()
                            + " cannot count an event of " + Instant.ofEpochMilli(time)
                            + "; resume it with --reset-event-time or resetEventTime(), or start again under another name");
        }
        return isKept;
    }
}
