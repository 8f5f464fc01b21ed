package dev.hypha.stream;

import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.data.NumberKeys;
import dev.hypha.stream.internal.operator.BackgroundOperator;
import dev.hypha.stream.internal.operator.KeySelector;
import dev.hypha.stream.internal.operator.TableJoinOperator;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// Events grouped by a key. One worker has all the state of a key.
///
/// Each step with state has a name, under which checkpoints keep it: 1 to 50 letters, digits, `-` and `_`.
public final class KeyedStream<K, T> {
    final EventStream<T> events;
    final DataType<K> keyType;
    private final Function<T, K> key;

    private final boolean ignoresScale;

    KeyedStream(EventStream<T> events, DataType<K> keyType, Function<T, K> key) {
        this(events, keyType, key, false);
    }

    private KeyedStream(EventStream<T> events, DataType<K> keyType, Function<T, K> key, boolean ignoresScale) {
        this.ignoresScale = ignoresScale;
        this.events = events;
        this.keyType = keyType;
        this.key = key;
    }

    KeySelector selector() {
        Codec codec = keyType.codec();
        boolean hasDecimals = NumberKeys.has(codec, BigDecimal.class);
        if (hasDecimals && !ignoresScale) {
            events.plan
                    .notes()
                    .add("keys of the type " + keyType.raw().getSimpleName()
                            + " tell 1.5 from 1.50; call ignoringScale() after keyBy to make them one key");
        }
        Function<T, ?> byValue = (hasDecimals && ignoresScale) || NumberKeys.has(codec, Double.class, Float.class)
                ? event -> NumberKeys.of(Objects.requireNonNull(key.apply(event), KeySelector.NULL_KEY), ignoresScale)
                : key;
        return new KeySelector(Erasure.of(byValue), codec, keyType.raw() == Long.class);
    }

    /// Makes one key of `BigDecimal`s with the same value, such as 1.5 and 1.50, also within records. Results have the
    /// key without trailing zeros. State that a job has stored for a key with such zeros is not moved.
    public KeyedStream<K, T> ignoringScale() {
        return new KeyedStream<>(events, keyType, key, true);
    }

    /// Divides the events of each key into windows.
    public <W> WindowedStream<K, T, W> window(Windows<W> windows) {
        return new WindowedStream<>(this, windows, Optional.empty(), false);
    }

    /// Joins each event with those of another stream that have its key and are in its window. The results appear
    /// when the window closes.
    public <R> WindowJoin<T, R> join(KeyedStream<K, R> other, Windows<?> windows) {
        return new WindowJoin<>(beside(other).window(windows));
    }

    /// Joins each event with a table: the latest event of another stream with the same key.
    ///
    /// An event waits until event time has passed it, and then sees the row that was valid at its time. The rows of
    /// a table without times are valid when they are read, and events wait until it has been read to its current
    /// end. A late event sees the current row.
    public <R, O> EventStream<O> joinTable(
            String name, KeyedStream<K, R> table, Class<O> result, BiFunction<T, Optional<R>, O> join) {
        return joinTable(name, table, _ -> false, result, join);
    }

    /// Joins each event with a table whose rows can be deleted.
    ///
    /// @param deletes whether an event of the table deletes the row of its key. A table without times then
    ///     frees the key's state. One with times keeps that event, so that an older row stays deleted
    public <R, O> EventStream<O> joinTable(
            String name,
            KeyedStream<K, R> table,
            Predicate<R> deletes,
            Class<O> result,
            BiFunction<T, Optional<R>, O> join) {
        events.step.requireTime(name);
        KeyedStream<K, Either<T, R>> both = beside(table);
        if (!table.events.step.isTimed()) {
            // The union's second input has the rows.
            events.plan.table(events.plan.steps().get(both.events.step.inputs().getLast()));
        }
        var definition = new TableJoinOperator.Definition(
                both.selector(),
                events.type.codec(),
                table.events.type.codec(),
                table.events.step.isTimed(),
                Erasure.of(deletes),
                Erasure.of(join));
        return new EventStream<>(
                events.plan,
                events.plan.keyed("table-join", name, both.events.step, true, definition),
                DataType.of(result));
    }

    /// Calls a function for each event, with a state and timers for each key.
    public <S, O> EventStream<O> process(
            String name, Class<S> state, Class<O> result, ProcessFunction<K, T, S, O> function) {
        return new ProcessedStream<>(this, false, 0).process(name, state, result, function);
    }

    /// Calls a slow function for each event, with a state for each key, while the stream goes on. Later steps wait
    /// for its results, so none is late.
    public <S, O> EventStream<O> processInBackground(
            String name, Class<S> state, Class<O> result, BackgroundFunction<K, T, S, O> function) {
        boolean isTimed = events.step.isTimed();
        var definition = new BackgroundOperator.Definition(
                selector(),
                events.type.codec(),
                DataType.of(state).codec(),
                DataType.of(result).raw(),
                isTimed,
                Erasure.of(function));
        // With the kind of `process`, such a step can move to the background and keep its state.
        return new EventStream<>(
                events.plan, events.plan.keyed("process", name, events.step, isTimed, definition), DataType.of(result));
    }

    /// Lets `process` get the events and timers of each key in the order of their times, however they arrive. Each
    /// event waits until event time has passed it; a late one is passed on at once.
    public ProcessedStream<K, T> inTimeOrder() {
        return new ProcessedStream<>(this, true, 0);
    }

    /// Lets `process` forget the state of a key that has not been updated for a span of event time.
    public ProcessedStream<K, T> forgetAfter(Duration time) {
        return new ProcessedStream<>(this, false, 0).forgetAfter(time);
    }

    /// Passes on the first event of each key that arrives, and drops the others.
    ///
    /// @param remembered for which span of event time after that event
    public EventStream<T> deduplicate(String name, Duration remembered) {
        return forgetAfter(remembered)
                .add("deduplicate", name, DataType.of(Boolean.class), events.type, (event, context) -> {
                    if (context.state().isEmpty()) {
                        context.update(true);
                        context.emit(event);
                    }
                });
    }

    /// Joins each event with all those of another stream that have its key, or with those [within a
    /// span][PairJoin#within].
    public <R> PairJoin<T, R> join(KeyedStream<K, R> other) {
        return new PairJoin<>(beside(other));
    }

    /// The events of this stream and another one, as the left and right ones of their keys. A step can so have two
    /// inputs.
    public <R> KeyedStream<K, Either<T, R>> beside(KeyedStream<K, R> other) {
        DataType<Either<T, R>> type = DataType.of(Either.class, events.type, other.events.type);
        return new KeyedStream<>(
                events.map(type, Either::<T, R>ofLeft).union(other.events.map(type, Either::<T, R>ofRight)),
                keyType,
                either -> either.left().isPresent()
                        ? key.apply(either.left().get())
                        : other.key.apply(either.right().orElseThrow()),
                ignoresScale || other.ignoresScale);
    }
}
