package dev.hypha.stream;

import java.util.function.BiFunction;
import java.util.function.BinaryOperator;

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
}
