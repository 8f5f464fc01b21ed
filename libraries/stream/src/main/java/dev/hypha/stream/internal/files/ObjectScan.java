package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.operator.Timing;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;

/// Reads an object only to learn its [ObjectTimes]. It passes nothing on and moves no mark. It is a partition because
/// the program's functions must run on the worker's thread.
final class ObjectScan<T> implements Source.Partition<T> {
    /// Keeps differences of times from overflowing. The job fails anyway when it reads such a time.
    private static final long TIME_MAX = Long.MAX_VALUE / 4;

    final WaitingObject origin;
    final ObjectRows<T> rows;
    private final String id;
    private final EventTimes times;
    private final boolean isSorted;
    private long earliest = TIME_MAX;
    private long latest = -TIME_MAX;
    private long disorder;

    /// @param isSorted whether the user has declared that, so that the first events are enough
    ObjectScan(
            ObjectRows.Pool<T> pool,
            WaitingObject origin,
            StoredObject object,
            ObjectMark mark,
            EventTimes times,
            boolean isSorted) {
        this.origin = origin;
        this.rows = new ObjectRows<>(pool, object, mark, isSorted);
        this.id = "scan " + ObjectMark.atStart(object).id();
        this.times = times;
        this.isSorted = isSorted;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return rows.name();
    }

    @Override
    public Supply read(Emitter<T> out) throws IOException {
        rows.next().ifPresent(next -> times.find(next.events(), this::add));
        if (isSorted && hasTime()) {
            rows.stop();
        }
        return rows.hasEnded() || rows.failure().isPresent() ? Supply.UNAVAILABLE : Supply.MORE;
    }

    private void add(long time) {
        long bounded = Math.clamp(time, -TIME_MAX, TIME_MAX);
        earliest = Math.min(earliest, bounded);
        latest = Math.max(latest, bounded);
        disorder = Math.max(disorder, latest - bounded);
    }

    /// A time far ahead of the clock is probably wrong, and must not move event time.
    private boolean hasTime() {
        return earliest <= System.currentTimeMillis() + Timing.AHEAD_MAX;
    }

    /// The object with what is known at the end.
    WaitingObject result() {
        return origin.with(hasTime() ? new ObjectTimes(earliest, isSorted ? 0 : disorder) : ObjectTimes.UNKNOWN);
    }
}
