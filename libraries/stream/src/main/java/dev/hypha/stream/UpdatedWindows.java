package dev.hypha.stream;

import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.operator.Fold;
import dev.hypha.stream.internal.operator.LongCells;
import dev.hypha.stream.internal.operator.ObjectCells;
import dev.hypha.stream.internal.plan.Plan;
import java.time.Duration;
import java.util.function.ToLongFunction;

/// Windows that give several results for a key: running ones while they are open, one when they close, and corrections
/// for late events. Each [Update] has the whole value, so a sink should replace by key and window.
///
/// Updates have no times, and so cannot enter another window, which would count their events again. Immutable.
public final class UpdatedWindows<K, T, W> {
    private final WindowedStream<K, T, W> windows;
    private final long period;
    private final long lateness;

    UpdatedWindows(WindowedStream<K, T, W> windows, long period, long lateness) {
        this.windows = windows;
        this.period = period;
        this.lateness = lateness;
    }

    /// See [WindowedStream#updatedEvery].
    public UpdatedWindows<K, T, W> updatedEvery(Duration time) {
        return new UpdatedWindows<>(windows, Plan.millis("the time between updates", time, 1), lateness);
    }

    /// See [WindowedStream#correctedFor].
    public UpdatedWindows<K, T, W> correctedFor(Duration time) {
        return new UpdatedWindows<>(windows, period, Plan.millis("the time for corrections", time, 1));
    }

    /// The number of events.
    public EventStream<Update<K, W, Long>> count(String name) {
        return windows.updates(name, "count", LongCells::count, DataType.of(Long.class), period, lateness);
    }

    /// The sum of a whole number. An overflow ends the job.
    public EventStream<Update<K, W, Long>> sum(String name, ToLongFunction<T> value) {
        return windows.updates(
                name,
                "sum",
                () -> new LongCells(Fold.SUM, Erasure.of(value)),
                DataType.of(Long.class),
                period,
                lateness);
    }

    /// Any aggregate, such as [Aggregate#sumOfDecimals] or [Aggregate#all].
    public <R> EventStream<Update<K, W, R>> aggregate(String name, Aggregate<? super T, ?, R> aggregate) {
        Codec codec = aggregate.accumulatorType().codec();
        return windows.updates(
                name,
                "aggregate",
                () -> new ObjectCells(Erasure.of(aggregate), codec),
                aggregate.resultType(),
                period,
                lateness);
    }
}
