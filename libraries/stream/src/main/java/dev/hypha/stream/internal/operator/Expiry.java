package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;

/// When the states of a step's keys end. A key has one timer, which is set again if its state has been updated since.
final class Expiry {
    private final StepContext context;
    private final long lifetime;
    private final Timers timers;

    Expiry(StepContext context, long lifetime) {
        this.context = context;
        this.lifetime = lifetime;
        this.timers = new Timers(context, 'e');
    }

    private byte[] stored(byte[] key) {
        return context.key('x').block(key).octet(Partitions.of(key)).take();
    }

    /// The last time at which a key's state counts; for a state from before the step had a lifetime, the last of all.
    long endOf(byte[] key) {
        return context.store()
                .get(stored(key))
                .map(bytes -> new ByteReader(bytes).number())
                .orElse(Long.MAX_VALUE);
    }

    /// The end of a state after an update.
    long extended(long end, long time) {
        long next = Math.min(time, Timing.TIME_MAX) + lifetime;
        return end == Long.MAX_VALUE ? next : Math.max(end, next);
    }

    void store(byte[] key, long end) {
        if (endOf(key) == Long.MAX_VALUE) {
            timers.set(end, key);
        }
        context.store().put(stored(key), new ByteWriter().number(end).take());
    }

    /// Deletes the states that have ended, and returns whether the round had room for all.
    boolean fire(long eventTime) {
        return timers.fire(eventTime, (time, key, _) -> {
            long end = endOf(key);
            if (end > time) {
                timers.set(end, key);
            } else {
                context.store().delete(stored(key));
                context.store().delete(StoredKeys.ofValue(context, key));
            }
        });
    }
}
