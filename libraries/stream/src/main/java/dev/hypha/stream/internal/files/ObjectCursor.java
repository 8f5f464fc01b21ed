package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;

/// The partition of one object.
final class ObjectCursor<T> implements Source.Partition<T>, TimedPartition {
    final WaitingObject origin;
    final ObjectRows<T> rows;
    private final String id;
    private final boolean follows;
    private ObjectMark mark;
    private long time;

    /// The latest time of the events that this cursor has passed on. The worker may know a later one from a checkpoint.
    private long observed = Long.MIN_VALUE;

    private long events;
    private boolean isOfBacklog;

    ObjectCursor(ObjectRows.Pool<T> pool, WaitingObject origin, StoredObject object, ObjectMark mark) {
        this.origin = origin;
        this.rows = new ObjectRows<>(pool, object, mark, false);
        this.id = ObjectMark.atStart(object).id();
        this.follows = pool.shared().settings().follows();
        this.mark = mark;
        this.time = origin.times().earliest();
    }

    @Override
    public void observe(long latest) {
        observed = Math.max(observed, latest);
    }

    @Override
    public long reach(long known) {
        time = Math.max(time, known);
        return time;
    }

    void joinBacklog() {
        isOfBacklog = true;
    }

    /// Whether windows wait for all its events, however they are ordered.
    boolean isOfBacklog() {
        return isOfBacklog;
    }

    /// See [ObjectTimes#bound].
    long bound(long allowedDisorder) {
        return origin.times().bound(observed, allowedDisorder);
    }

    long time() {
        return time;
    }

    long events() {
        return events;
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
        rows.next().ifPresent(next -> {
            next.broken().forEach(out::broken);
            next.events().forEach(out::emit);
            mark = next.mark();
            events += next.events().size();
        });
        if (rows.failure().isPresent()) {
            return Supply.UNAVAILABLE;
        }
        return !rows.hasEnded() ? Supply.MORE : follows ? Supply.CAUGHT_UP : Supply.ENDED;
    }

    /// The mark behind the last row that was passed on.
    ObjectMark mark() {
        return mark;
    }
}
