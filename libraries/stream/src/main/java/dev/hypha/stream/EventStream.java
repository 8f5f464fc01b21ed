package dev.hypha.stream;

import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.operator.Operator;
import dev.hypha.stream.internal.operator.Stateless;
import dev.hypha.stream.internal.operator.StepContext;
import dev.hypha.stream.internal.operator.Timing;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// The events between two steps of a program. Several steps may read one stream.
public sealed class EventStream<T> permits Input {
    final Plan plan;
    final Step step;
    final DataType<T> type;

    EventStream(Plan plan, Step step, DataType<T> type) {
        this.plan = plan;
        this.step = step;
        this.type = type;
    }

    /// Sets the time of each event. An input has one such step, before any window, join or union.
    ///
    /// @param disorder how far an event may be behind the latest one of its partition without being late
    public EventStream<T> timedBy(Function<T, Instant> time, Duration disorder) {
        return timed(
                time instanceof Column.OfTime<T> column
                        ? column
                        : event -> time.apply(event).toEpochMilli(),
                disorder,
                true);
    }

    /// As [#timedBy], with milliseconds since 1970.
    public EventStream<T> timedByMillis(ToLongFunction<T> time, Duration disorder) {
        return timed(time, disorder, false);
    }

    private EventStream<T> timed(ToLongFunction<T> time, Duration disorder, boolean suspectsSeconds) {
        InputRules rules = plan.inputOf(step);
        rules.time(Plan.millis("the disorder", disorder, 0));
        Step timing =
                plan.timing(step, out -> new Timing(Erasure.of(time), rules.hasRealClock(), suspectsSeconds, out));
        rules.ownTimes(new InputRules.OwnTimes(timing, Erasure.of(time)));
        return new EventStream<>(plan, timing, type);
    }

    /// Gives each event the time at which it is read. After a recovery, an event that is read again gets a new
    /// time.
    public EventStream<T> timedByArrival() {
        plan.inputOf(step).timeByArrival();
        return new EventStream<>(plan, plan.timing(step, Stateless::timedByArrival), type);
    }

    /// Keeps the events that pass a test.
    public EventStream<T> filter(Predicate<? super T> test) {
        return then("filter", type, out -> Stateless.filter(Erasure.of(test), out));
    }

    /// Replaces each event with another one, which keeps its time.
    public <R> EventStream<R> map(Class<R> result, Function<? super T, ? extends R> function) {
        return map(DataType.of(result), function);
    }

    /// As [#map(Class, Function)], for a generic type.
    public <R> EventStream<R> map(DataType<R> result, Function<? super T, ? extends R> function) {
        return then("map", result, out -> Stateless.map(Erasure.of(function), out));
    }

    /// Replaces each event with any number of others, which keep its time.
    public <R> EventStream<R> flatMap(Class<R> result, Function<? super T, ? extends Iterable<? extends R>> function) {
        return flatMap(DataType.of(result), function);
    }

    /// As [#flatMap(Class, Function)], for a generic type.
    public <R> EventStream<R> flatMap(
            DataType<R> result, Function<? super T, ? extends Iterable<? extends R>> function) {
        return then("flat-map", result, out -> Stateless.flatMap(Erasure.of(function), out));
    }

    /// The events of this stream and another one, in no particular order.
    public EventStream<T> union(EventStream<T> other) {
        return new EventStream<>(plan, plan.stateless("union", List.of(step, other.step), out -> out::forward), type);
    }

    /// Groups the events by a field.
    public <K> KeyedStream<K, T> keyBy(Column<T, K> key) {
        return new KeyedStream<>(this, key.type(), key);
    }

    /// Groups the events by a value, which is never null and contains no set, map or array.
    public <K> KeyedStream<K, T> keyBy(Class<K> keyType, Function<T, K> key) {
        return new KeyedStream<>(this, DataType.of(keyType), key);
    }

    /// Writes the events to an output. An output takes one stream.
    public void to(Outputs.Output<T> output) {
        plan.output(output.name(), step, type);
    }

    <R> EventStream<R> then(String kind, DataType<R> result, Function<StepContext, Operator> operator) {
        return new EventStream<>(plan, plan.stateless(kind, List.of(step), operator), result);
    }
}
