package dev.hypha.stream;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Reduces the events of a window to one value. Each worker adds its events to accumulators of its own, which are
/// merged later, so the result should not depend on the order of events.
///
/// @param <T> the events
/// @param <A> the accumulator, which `add` and `merge` may change and return
/// @param <R> the result
public interface Aggregate<T, A, R> {
    /// The type of the accumulator, which checkpoints store.
    DataType<A> accumulatorType();

    /// The type of the result.
    DataType<R> resultType();

    /// A new accumulator without events.
    A empty();

    /// Adds an event.
    A add(A accumulator, T event);

    /// Combines two accumulators.
    A merge(A first, A second);

    /// The result of an accumulator that has at least one event.
    R result(A accumulator);

    /// An aggregate whose accumulator is also its result. Each accumulator begins as a copy of `empty`.
    static <T, A> Aggregate<T, A, A> of(Class<A> type, A empty, BiFunction<A, T, A> add, BinaryOperator<A> merge) {
        return new Aggregates.Reduction<>(DataType.of(type), empty, add, merge);
    }

    /// The number of events.
    static <T> Aggregate<T, ?, Long> count() {
        return sum(_ -> 1);
    }

    /// The sum of a whole number. An overflow ends the job.
    static <T> Aggregate<T, ?, Long> sum(ToLongFunction<T> value) {
        return of(Long.class, 0L, (sum, event) -> Math.addExact(sum, value.applyAsLong(event)), Math::addExact);
    }

    /// The exact sum of a decimal number.
    static <T> Aggregate<T, ?, BigDecimal> sumOfDecimals(Function<T, BigDecimal> value) {
        return of(BigDecimal.class, BigDecimal.ZERO, (sum, event) -> sum.add(value.apply(event)), BigDecimal::add);
    }

    /// The smallest value of a whole number.
    static <T> Aggregate<T, ?, Long> min(ToLongFunction<T> value) {
        return of(Long.class, Long.MAX_VALUE, (min, event) -> Math.min(min, value.applyAsLong(event)), Math::min);
    }

    /// The largest value of a whole number.
    static <T> Aggregate<T, ?, Long> max(ToLongFunction<T> value) {
        return of(Long.class, Long.MIN_VALUE, (max, event) -> Math.max(max, value.applyAsLong(event)), Math::max);
    }

    /// Several aggregates of the same events, whose results are the fields of a record.
    ///
    /// ```java
    /// record Sales(long orders, BigDecimal revenue) {}
    ///
    /// Aggregate.all(Sales.class, List.of(Aggregate.count(), Aggregate.sumOfDecimals(Order::price)))
    /// ```
    ///
    /// @param parts one for each field, in their order
    /// @throws StreamException if they do not fit the fields
    static <T, R extends Record> Aggregate<T, ?, R> all(Class<R> result, List<Aggregate<T, ?, ?>> parts) {
        return AllAggregates.of(result, parts);
    }
}
