package dev.hypha.stream.internal.operator;

import dev.hypha.stream.StreamException;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// The operators that handle each event alone.
public final class Stateless {
    /// The years 0 to 9999. A later time is usually a number in the wrong unit.
    private static final long TIME_MIN = Instant.parse("0000-01-01T00:00:00Z").toEpochMilli();

    private static final long TIME_MAX =
            Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

    private Stateless() {}

    public static Operator timedBy(ToLongFunction<Object> time, StepContext out) {
        return batch -> {
            batch.timeBy(time);
            if (batch.earliest() < TIME_MIN || batch.latest() > TIME_MAX) {
                throw new StreamException(
                        StreamException.Kind.INPUT,
                        "an event at " + out.label() + " has the time "
                                + Instant.ofEpochMilli(batch.latest() > TIME_MAX ? batch.latest() : batch.earliest())
                                + ", outside the years 0 to 9999; check its unit, or filter such events before timedBy");
            }
            out.observe(batch.latest());
            out.forward(batch);
        };
    }

    public static Operator timedByArrival(StepContext out) {
        return batch -> {
            batch.timeAt(out.now());
            out.observe(out.now());
            out.forward(batch);
        };
    }

    public static Operator filter(Predicate<Object> test, StepContext out) {
        return batch -> {
            Object[] rows = batch.rows();
            for (int row = 0; row < batch.size(); row++) {
                if (test.test(rows[row])) {
                    out.emit(rows[row], batch.times()[row]);
                }
            }
        };
    }

    public static Operator map(Function<Object, Object> function, StepContext out) {
        return batch -> {
            Object[] rows = batch.rows();
            for (int row = 0; row < batch.size(); row++) {
                out.emit(function.apply(rows[row]), batch.times()[row]);
            }
        };
    }

    public static Operator flatMap(Function<Object, Iterable<Object>> function, StepContext out) {
        return batch -> {
            Object[] rows = batch.rows();
            for (int row = 0; row < batch.size(); row++) {
                for (Object each : function.apply(rows[row])) {
                    out.emit(each, batch.times()[row]);
                }
            }
        };
    }
}
