package dev.hypha.stream;

import dev.hypha.stream.internal.data.Copies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/// The built-in aggregates whose accumulators are objects.
final class Aggregates {
    private Aggregates() {}

    record Reduction<T, A>(DataType<A> accumulatorType, A start, BiFunction<A, T, A> adder, BinaryOperator<A> merger)
            implements Aggregate<T, A, A> {
        @Override
        public DataType<A> resultType() {
            return accumulatorType;
        }

        @Override
        public A empty() {
            return Copies.of(start, accumulatorType.raw());
        }

        @Override
        public A add(A accumulator, T event) {
            return adder.apply(accumulator, event);
        }

        @Override
        public A merge(A first, A second) {
            return merger.apply(first, second);
        }

        @Override
        public A result(A accumulator) {
            return accumulator;
        }
    }

    record Distinct<T, V>(DataType<V> type, Function<T, V> value) implements Aggregate<T, Set<V>, Long> {
        @Override
        public DataType<Set<V>> accumulatorType() {
            return DataType.of(Set.class, type);
        }

        @Override
        public DataType<Long> resultType() {
            return DataType.of(Long.class);
        }

        @Override
        public Set<V> empty() {
            return new HashSet<>();
        }

        @Override
        public Set<V> add(Set<V> seen, T event) {
            seen.add(value.apply(event));
            return seen;
        }

        @Override
        public Set<V> merge(Set<V> first, Set<V> second) {
            first.addAll(second);
            return first;
        }

        @Override
        public Long result(Set<V> seen) {
            return (long) seen.size();
        }
    }

    /// Keeps the first events in an order. It sorts only when it has twice as many as it needs.
    record First<T>(DataType<T> type, int limit, Comparator<? super T> order)
            implements Aggregate<T, List<T>, List<T>> {
        @Override
        public DataType<List<T>> accumulatorType() {
            return DataType.of(List.class, type);
        }

        @Override
        public DataType<List<T>> resultType() {
            return accumulatorType();
        }

        @Override
        public List<T> empty() {
            return new ArrayList<>();
        }

        @Override
        public List<T> add(List<T> kept, T event) {
            kept.add(event);
            return kept.size() / 2 > limit ? result(kept) : kept;
        }

        @Override
        public List<T> merge(List<T> first, List<T> second) {
            first.addAll(second);
            return first.size() / 2 > limit ? result(first) : first;
        }

        @Override
        public List<T> result(List<T> kept) {
            kept.sort(order);
            kept.subList(Math.min(limit, kept.size()), kept.size()).clear();
            return kept;
        }
    }

    /// Keeps the largest event, and those that are as large.
    record Largest<T>(DataType<T> type, Comparator<? super T> order) implements Aggregate<T, List<T>, List<T>> {
        @Override
        public DataType<List<T>> accumulatorType() {
            return DataType.of(List.class, type);
        }

        @Override
        public DataType<List<T>> resultType() {
            return accumulatorType();
        }

        @Override
        public List<T> empty() {
            return new ArrayList<>();
        }

        @Override
        public List<T> add(List<T> kept, T event) {
            int comparison = kept.isEmpty() ? 0 : order.compare(event, kept.getFirst());
            if (comparison > 0) {
                kept.clear();
            }
            if (comparison >= 0) {
                kept.add(event);
            }
            return kept;
        }

        @Override
        public List<T> merge(List<T> first, List<T> second) {
            second.forEach(event -> add(first, event));
            return first;
        }

        @Override
        public List<T> result(List<T> kept) {
            return kept;
        }
    }
}
