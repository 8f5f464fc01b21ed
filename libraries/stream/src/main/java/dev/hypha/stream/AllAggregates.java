package dev.hypha.stream;

import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.data.RecordAccess;
import dev.hypha.stream.internal.plan.Plan;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Several aggregates as one. Its accumulator is a chain of theirs, because a stored list has elements of one type.
record AllAggregates<T, R>(DataType<R> resultType, RecordAccess fields, List<Aggregate<T, Object, Object>> parts)
        implements Aggregate<T, Object, R> {
    /// @param rest another link, or `false` after the last one
    private record Link<A, B>(A first, B rest) {}

    static <T, R> AllAggregates<T, R> of(Class<R> result, List<Aggregate<T, ?, ?>> parts) {
        RecordAccess access = new RecordAccess(result);
        List<Class<?>> wanted = access.fields().stream()
                .<Class<?>>map(field -> DataType.of(field.getType()).raw())
                .toList();
        List<Class<?>> given =
                parts.stream().<Class<?>>map(part -> part.resultType().raw()).toList();
        if (!wanted.equals(given)) {
            throw Plan.mistake("the fields of " + result.getSimpleName() + " have the types " + names(wanted)
                    + ", and the aggregates give " + names(given)
                    + "; give one aggregate for each field, in their order");
        }
        return new AllAggregates<>(DataType.of(result), access, Erasure.of(List.copyOf(parts)));
    }

    private static List<String> names(List<Class<?>> types) {
        return types.stream().map(Class::getSimpleName).toList();
    }

    @Override
    public DataType<Object> accumulatorType() {
        DataType<?> type = DataType.of(Boolean.class);
        for (Aggregate<T, Object, Object> part : parts.reversed()) {
            type = DataType.<Link<?, ?>>of(Link.class, part.accumulatorType(), type);
        }
        return Erasure.of(type);
    }

    private Object chain(IntFunction<Object> accumulator) {
        Object chain = false;
        for (int part = parts.size() - 1; part >= 0; part--) {
            chain = new Link<>(accumulator.apply(part), chain);
        }
        return chain;
    }

    private static Object at(Object chain, int part) {
        Link<?, ?> link = (Link<?, ?>) chain;
        return part == 0 ? link.first : at(link.rest, part - 1);
    }

    @Override
    public Object empty() {
        return chain(part -> parts.get(part).empty());
    }

    @Override
    public Object add(Object accumulator, T event) {
        return chain(part -> parts.get(part).add(at(accumulator, part), event));
    }

    @Override
    public Object merge(Object first, Object second) {
        return chain(part -> parts.get(part).merge(at(first, part), at(second, part)));
    }

    @Override
    public R result(Object accumulator) {
        return Erasure.of(fields.create(IntStream.range(0, parts.size())
                .mapToObj(part -> parts.get(part).result(at(accumulator, part)))
                .toArray()));
    }
}
