package dev.hypha.stream;

import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.operator.ProcessOperator;
import dev.hypha.stream.internal.plan.Plan;
import java.time.Duration;

/// Keyed events, with the rules by which a [ProcessFunction] gets them and keeps its state. Immutable.
public final class ProcessedStream<K, T> {
    private final KeyedStream<K, T> keyed;
    private final boolean isInOrder;
    private final long lifetime;

    ProcessedStream(KeyedStream<K, T> keyed, boolean isInOrder, long lifetime) {
        this.keyed = keyed;
        this.isInOrder = isInOrder;
        this.lifetime = lifetime;
    }

    /// See [KeyedStream#inTimeOrder].
    public ProcessedStream<K, T> inTimeOrder() {
        return new ProcessedStream<>(keyed, true, lifetime);
    }

    /// See [KeyedStream#forgetAfter].
    public ProcessedStream<K, T> forgetAfter(Duration time) {
        return new ProcessedStream<>(
                keyed, isInOrder, Plan.millis("the time after which a state is forgotten", time, 1));
    }

    /// See [KeyedStream#process].
    public <S, O> EventStream<O> process(
            String name, Class<S> state, Class<O> result, ProcessFunction<K, T, S, O> function) {
        return add("process", name, DataType.of(state), DataType.of(result), function);
    }

    <S, O> EventStream<O> add(
            String kind, String name, DataType<S> state, DataType<O> result, ProcessFunction<K, T, S, O> function) {
        EventStream<T> events = keyed.events;
        if (isInOrder || lifetime > 0) {
            events.step.requireTime(name);
        }
        boolean isTimed = events.step.isTimed();
        var definition = new ProcessOperator.Definition(
                keyed.selector(),
                events.type.codec(),
                state.codec(),
                result.raw(),
                isTimed,
                isInOrder,
                lifetime,
                Erasure.of(function));
        return new EventStream<>(events.plan, events.plan.keyed(kind, name, events.step, isTimed, definition), result);
    }
}
