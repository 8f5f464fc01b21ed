package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.ByteReader;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The timers of a step, in its state. A timer fires when event time has passed it.
final class Timers {

    private static final byte[] NOTHING = {};

    /// Handles a timer.
    @FunctionalInterface
    interface Handler {
        void fire(long time, byte[] key, byte[] content);
    }

    private final StepContext context;
    private final char section;
    private final byte[] end;

    /// No timer is stored before this key. Searches begin here, so that RocksDB does not pass deleted timers again.
    private byte[] cursor;

    Timers(StepContext context) {
        this(context, 't');
    }

    /// Timers in a section of their own, for a step that has several kinds.
    Timers(StepContext context, char section) {
        this.section = section;
        this.context = context;
        this.cursor = context.key(section).take();
        this.end = context.key((char) (section + 1)).take();
    }

    private byte[] stored(long time, byte[] order, byte[] key) {
        return context.key(section)
                .sortable(time)
                .block(order)
                .block(key)
                .octet(Partitions.of(key))
                .take();
    }

    void set(long time, byte[] key) {
        set(time, NOTHING, key, NOTHING);
    }

    /// Sets a timer with a content.
    ///
    /// @param order distinguishes and sorts the timers of one millisecond
    void set(long time, byte[] order, byte[] key, byte[] content) {
        byte[] stored = stored(time, order, key);
        context.store().put(stored, content);
        if (Arrays.compareUnsigned(stored, cursor) < 0) {
            cursor = stored;
        }
    }

    /// Sets a timer that only a restored job has.
    void includeInCheckpoint(long time, byte[] key) {
        context.includeInCheckpoint(stored(time, NOTHING, key), NOTHING);
    }

    void cancel(long time, byte[] key) {
        context.store().delete(stored(time, NOTHING, key));
    }

    private Optional<Map.Entry<byte[], byte[]>> first() {
        var first = context.store().first(cursor, end);
        cursor = first.map(Map.Entry::getKey).orElse(end);
        return first;
    }

    /// See [KeyedOperator#nextDue].
    long nextDue() {
        return first().map(timer -> StoredKeys.afterSection(timer.getKey()).sortable())
                .map(time -> time == Long.MAX_VALUE ? time : time + 1)
                .orElse(Long.MAX_VALUE);
    }

    /// See [KeyedOperator#fire].
    boolean fire(long eventTime, Handler handler) {
        return fire(eventTime, handler, Integer.MAX_VALUE);
    }

    /// Fires the first timer if it is due, and returns false if the round has no room for that.
    boolean fireFirst(long eventTime, Handler handler) {
        return fire(eventTime, handler, 1);
    }

    /// The time of the first timer that is due.
    OptionalLong firstDue(long eventTime) {
        return first().stream()
                .mapToLong(timer -> StoredKeys.afterSection(timer.getKey()).sortable())
                .filter(time -> isDue(time, eventTime))
                .findAny();
    }

    /// At the end of the input, all are.
    private static boolean isDue(long time, long eventTime) {
        return time < eventTime || eventTime == Long.MAX_VALUE;
    }

    private boolean fire(long eventTime, Handler handler, int count) {
        int left = count;
        for (var timer = first(); timer.isPresent() && left-- > 0; timer = first()) {
            ByteReader in = StoredKeys.afterSection(timer.get().getKey());
            long time = in.sortable();
            if (!isDue(time, eventTime)) {
                break;
            } else if (!context.hasRoom()) {
                return false;
            }
            context.store().delete(timer.get().getKey());
            in.block(); // the order
            handler.fire(time, in.block(), timer.get().getValue());
        }
        return true;
    }
}
