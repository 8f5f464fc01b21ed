package dev.hypha.stream.internal.operator;

import java.util.function.Function;
import java.util.function.Predicate;

/// The operators that handle each event alone.
public final class Stateless {
    private Stateless() {}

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
