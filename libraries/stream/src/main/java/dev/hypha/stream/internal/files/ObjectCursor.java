package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// The partition of one object.
final class ObjectCursor<T> implements Source.Partition<T>, TimedPartition {
    final WaitingObject origin;
    final ObjectRows<T> rows;
    private final String id;
    private final boolean follows;
    private final boolean seeksTime;
    private final Consumer<List<?>> passingOn;
    private ObjectMark mark;
    private long time;

    /// The latest time of the events that this cursor has passed on. The worker may know a later one from a checkpoint.
    private long observed = Long.MIN_VALUE;

    private long events;
    private boolean isOfBacklog;

    /// @param seeksTime whether it stops at the first event, whose time stands for the rest of a sorted object
    /// @param passingOn see [EventTimes#passingOn]
    ObjectCursor(
            ObjectRows.Pool<T> pool,
            WaitingObject origin,
            StoredObject object,
            ObjectMark mark,
            boolean seeksTime,
            Consumer<List<?>> passingOn) {
        this.seeksTime = seeksTime;
        this.passingOn = passingOn;
        this.origin = origin;
        this.rows = new ObjectRows<>(pool, object, mark, seeksTime);
        this.id = ObjectMark.atStart(object).id();
        this.follows = pool.shared().settings().follows();
        this.mark = mark;
        this.time = origin.times().earliest();
    }

    @Override
    public void observe(long latest) {
        observed = Math.max(observed, latest);
        if (hasFoundTime()) {
            rows.stop();
        }
    }

    /// Whether it has stopped, and the [#rest] is to wait for its turn.
    boolean hasFoundTime() {
        return seeksTime && observed != Long.MIN_VALUE && !mark.isRead();
    }

    /// What is still to be read after a stop.
    WaitingObject rest() {
        return hasFoundTime() ? origin.with(new ObjectTimes(observed, 0)) : origin;
    }

    boolean seeksTime() {
        return seeksTime;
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
            passingOn.accept(next.events());
            next.broken().forEach(out::broken);
            next.events().forEach(out::emit);
            mark = next.mark();
            events += next.events().size();
        });
        // The rest has the same id, and the worker does not read a partition again that has ended.
        if (rows.failure().isPresent() || hasFoundTime()) {
            return Supply.UNAVAILABLE;
        }
        return !rows.hasEnded() ? Supply.MORE : follows ? Supply.CAUGHT_UP : Supply.ENDED;
    }

    /// The mark behind the last row that was passed on.
    ObjectMark mark() {
        return mark;
    }
}
