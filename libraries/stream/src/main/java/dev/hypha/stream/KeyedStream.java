package dev.hypha.stream;

import dev.hypha.stream.internal.data.Codecs;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.operator.KeySelector;
import dev.hypha.stream.internal.operator.ProcessOperator;
import dev.hypha.stream.internal.operator.TableJoinOperator;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Events grouped by a key. One worker has all the state of a key.
///
/// Each step with state has a name, under which checkpoints keep it: 1 to 50 letters, digits, `-` and `_`.
public final class KeyedStream<K, T> {
    final EventStream<T> events;
    final DataType<K> keyType;
    private final Function<T, K> key;

    KeyedStream(EventStream<T> events, DataType<K> keyType, Function<T, K> key) {
        this.events = events;
        this.keyType = keyType;
        this.key = key;
    }

    KeySelector selector() {
        return new KeySelector(Erasure.of(key), keyType.codec(), keyType.raw() == Long.class);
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
        events.step.requireTime(name);
        KeyedStream<K, Either<T, R>> both = beside(table);
        var definition = new TableJoinOperator.Definition(
                both.selector(),
                events.type.codec(),
                table.events.type.codec(),
                table.events.step.isTimed(),
                Erasure.of(join));
        return new EventStream<>(
                events.plan,
                events.plan.keyed("table-join", name, both.events.step, true, definition),
                DataType.of(result));
    }

    /// Calls a function for each event, with a state and timers for each key.
    public <S, O> EventStream<O> process(
            String name, Class<S> state, Class<O> result, ProcessFunction<K, T, S, O> function) {
        boolean isTimed = events.step.isTimed();
        var definition = new ProcessOperator.Definition(
                selector(), events.type.codec(), Codecs.of(state), result, isTimed, Erasure.of(function));
        return new EventStream<>(
                events.plan, events.plan.keyed("process", name, events.step, isTimed, definition), DataType.of(result));
    }

    private <R> KeyedStream<K, Either<T, R>> beside(KeyedStream<K, R> other) {
        DataType<Either<T, R>> type = DataType.of(Either.class, events.type, other.events.type);
        return new KeyedStream<>(
                events.map(type, Either::<T, R>ofLeft).union(other.events.map(type, Either::<T, R>ofRight)),
                keyType,
                either -> either.left().isPresent()
                        ? key.apply(either.left().get())
                        : other.key.apply(either.right().orElseThrow()));
    }
}
