package dev.hypha.stream;

import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.operator.Aggregation;
import dev.hypha.stream.internal.operator.Cells;
import dev.hypha.stream.internal.operator.DoubleCells;
import dev.hypha.stream.internal.operator.Fold;
import dev.hypha.stream.internal.operator.KeyedOperator;
import dev.hypha.stream.internal.operator.LongCells;
import dev.hypha.stream.internal.operator.ObjectCells;
import dev.hypha.stream.internal.operator.UpdateOperator;
import dev.hypha.stream.internal.operator.Windowing;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.Step;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/// Events grouped by key and window. An aggregate gives one result for each group, when event time reaches the window's
/// end. The result's time is the window's last millisecond.
///
/// An event is late if one of its windows has closed; with sessions, if event time has passed it, and it lies in no
/// open session. It then only counts in those sliding windows that are still open. Late events are always counted, and
/// reported in the job's log and status.
public final class WindowedStream<K, T, W> {
    private final KeyedStream<K, T> keyed;
    private final Windows<W> windows;
    private final Optional<Outputs.Output<Late<T>>> late;
    private final boolean failsOnLate;

    WindowedStream(
            KeyedStream<K, T> keyed, Windows<W> windows, Optional<Outputs.Output<Late<T>>> late, boolean failsOnLate) {
        this.keyed = keyed;
        this.windows = windows;
        this.late = late;
        this.failsOnLate = failsOnLate;
    }

    /// Writes late events to an output, each with the window that it missed.
    public WindowedStream<K, T, W> lateTo(Outputs.Output<Late<T>> output) {
        return new WindowedStream<>(keyed, windows, Optional.of(output), false);
    }

    /// Ends the job at the first late event.
    public WindowedStream<K, T, W> failOnLate() {
        return new WindowedStream<>(keyed, windows, Optional.empty(), true);
    }

    /// Also gives results while a window is open, such as today's sales so far. The update of a key follows this long
    /// after its value has changed, by the clock.
    public UpdatedWindows<K, T, W> updatedEvery(Duration time) {
        return new UpdatedWindows<>(this, 0, 0).updatedEvery(time);
    }

    /// Keeps a closed window for a span of event time, and corrects its result for each event that still comes. Only
    /// events after that span are late.
    public UpdatedWindows<K, T, W> correctedFor(Duration time) {
        return new UpdatedWindows<>(this, 0, 0).correctedFor(time);
    }

    /// The number of events.
    public EventStream<Count<K, W>> count(String name) {
        return add(
                name,
                "count",
                LongCells::count,
                (key, window, value) -> new Count<>(key, window, (Long) value),
                DataType.of(Count.class, keyed.keyType, windows.type));
    }

    /// The sum of a whole number. An overflow ends the job.
    public EventStream<Result<K, W, Long>> sum(String name, ToLongFunction<T> value) {
        return longs(name, Fold.SUM, value);
    }

    /// The smallest value of a whole number.
    public EventStream<Result<K, W, Long>> min(String name, ToLongFunction<T> value) {
        return longs(name, Fold.MIN, value);
    }

    /// The largest value of a whole number.
    public EventStream<Result<K, W, Long>> max(String name, ToLongFunction<T> value) {
        return longs(name, Fold.MAX, value);
    }

    /// The sum of a decimal number. Its rounding depends on the order of events.
    public EventStream<Result<K, W, Double>> sumOfDoubles(String name, ToDoubleFunction<T> value) {
        return doubles(name, Fold.SUM, value);
    }

    /// The exact sum of a decimal number.
    public EventStream<Result<K, W, BigDecimal>> sumOfDecimals(String name, Function<T, BigDecimal> value) {
        return objects(name, "decimal-sum", Aggregate.sumOfDecimals(value));
    }

    /// The smallest value of a decimal number.
    public EventStream<Result<K, W, Double>> minOfDoubles(String name, ToDoubleFunction<T> value) {
        return doubles(name, Fold.MIN, value);
    }

    /// The largest value of a decimal number.
    public EventStream<Result<K, W, Double>> maxOfDoubles(String name, ToDoubleFunction<T> value) {
        return doubles(name, Fold.MAX, value);
    }

    /// The arithmetic mean of a number.
    public EventStream<Result<K, W, Double>> average(String name, ToDoubleFunction<T> value) {
        return doubles(name, Fold.AVERAGE, value);
    }

    /// The exact number of different values of a field. The state contains all of them.
    public <V> EventStream<Result<K, W, Long>> distinct(String name, Column<T, V> value) {
        return objects(name, "distinct", new Aggregates.Distinct<>(value.type(), value));
    }

    /// As [#distinct(String, Column)], for a computed value.
    public <V> EventStream<Result<K, W, Long>> distinct(String name, Class<V> type, Function<T, V> value) {
        return objects(name, "distinct", new Aggregates.Distinct<>(DataType.of(type), value));
    }

    /// The largest events, the largest first. Among equal ones, any may be chosen.
    public EventStream<Result<K, W, List<T>>> top(String name, int limit, Comparator<? super T> order) {
        if (limit < 1) {
            throw new StreamException(
                    StreamException.Kind.PROGRAM, "'" + name + "' must keep at least 1 event, was " + limit);
        }
        return objects(name, "top-" + limit, new Aggregates.First<>(keyed.events.type, limit, order.reversed()));
    }

    /// The largest event, with all that are as large.
    public EventStream<Result<K, W, List<T>>> largest(String name, Comparator<? super T> order) {
        return objects(name, "largest", new Aggregates.Largest<>(keyed.events.type, order));
    }

    /// All events, in no particular order.
    public EventStream<Result<K, W, List<T>>> collect(String name) {
        return collect(name, "collect");
    }

    EventStream<Result<K, W, List<T>>> collect(String name, String kind) {
        return objects(name, kind, new Aggregates.First<>(keyed.events.type, Integer.MAX_VALUE, (_, _) -> 0));
    }

    /// An aggregate of the application.
    public <R> EventStream<Result<K, W, R>> aggregate(String name, Aggregate<? super T, ?, R> aggregate) {
        return objects(name, "aggregate", aggregate);
    }

    private EventStream<Result<K, W, Long>> longs(String name, Fold fold, ToLongFunction<T> value) {
        return results(name, fold.word(), () -> new LongCells(fold, Erasure.of(value)), DataType.of(Long.class));
    }

    private EventStream<Result<K, W, Double>> doubles(String name, Fold fold, ToDoubleFunction<T> value) {
        return results(name, fold.word(), () -> new DoubleCells(fold, Erasure.of(value)), DataType.of(Double.class));
    }

    private <R> EventStream<Result<K, W, R>> objects(String name, String kind, Aggregate<? super T, ?, R> aggregate) {
        Codec codec = aggregate.accumulatorType().codec();
        return results(name, kind, () -> new ObjectCells(Erasure.of(aggregate), codec), aggregate.resultType());
    }

    private <R> EventStream<Result<K, W, R>> results(
            String name, String kind, Supplier<Cells> cells, DataType<R> value) {
        return add(name, kind, cells, Result::new, DataType.of(Result.class, keyed.keyType, windows.type, value));
    }

    <R> EventStream<Update<K, W, R>> updates(
            String name, String kind, Supplier<Cells> cells, DataType<R> value, long period, long lateness) {
        if (!(windows.windowing instanceof Windowing.Grid grid)) {
            throw Plan.mistake("'" + name
                    + "' cannot update sessions, because they grow and merge; use other windows, or process");
        }
        var aggregation =
                new Aggregation(keyed.selector().ofObjects(), grid, cells, Result::new, failsOnLate, keptEvents());
        return add(
                name,
                "updated-" + kind,
                false,
                new UpdateOperator.Definition(aggregation, grid, period, lateness),
                DataType.of(Update.class, keyed.keyType, windows.type, value));
    }

    private <R> EventStream<R> add(
            String name, String kind, Supplier<Cells> cells, Aggregation.Results results, DataType<R> type) {
        return add(
                name,
                kind,
                true,
                new Aggregation(keyed.selector(), windows.windowing, cells, results, failsOnLate, keptEvents()),
                type);
    }

    private <R> EventStream<R> add(
            String name, String kind, boolean isTimed, KeyedOperator.Blueprint blueprint, DataType<R> type) {
        Plan plan = keyed.events.plan;
        keyed.events.step.requireTime(name);
        Step step = plan.keyed(kind, name, keyed.events.step, isTimed, blueprint);
        late.ifPresent(output -> new EventStream<Late<T>>(
                        plan, plan.aside("late", step), DataType.of(Late.class, keyed.events.type))
                .to(output));
        return new EventStream<>(plan, step, type);
    }

    private Optional<Codec> keptEvents() {
        return late.map(_ -> keyed.events.type.codec());
    }
}
