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
    private long earliest = TIME_MAX;
    private long latest = -TIME_MAX;
    private long disorder;

    ObjectScan(ObjectRows.Pool<T> pool, WaitingObject origin, StoredObject object, ObjectMark mark, EventTimes times) {
        this.origin = origin;
        this.rows = new ObjectRows<>(pool, object, mark, false);
        this.id = "scan " + ObjectMark.atStart(object).id();
        this.times = times;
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
        return rows.hasEnded() || rows.failure().isPresent() ? Supply.UNAVAILABLE : Supply.MORE;
    }

    private void add(long time) {
        long bounded = Math.clamp(time, -TIME_MAX, TIME_MAX);
        earliest = Math.min(earliest, bounded);
        latest = Math.max(latest, bounded);
        disorder = Math.max(disorder, latest - bounded);
    }

    /// The object with what is known at the end.
    WaitingObject result() {
        // A time far ahead of the clock is probably wrong, and must not move event time.
        boolean hasTime = earliest <= System.currentTimeMillis() + Timing.AHEAD_MAX;
        return origin.with(hasTime ? new ObjectTimes(earliest, disorder) : ObjectTimes.UNKNOWN);
    }
}
