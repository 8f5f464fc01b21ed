package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.Shape;
import java.util.List;

/// An operator with state for each key. In each round it accepts batches and writes mail, then receives the mail for
/// its own partitions, and then fires what is due.
public abstract class KeyedOperator implements Operator {
    /// Describes a keyed step.
    public interface Blueprint {
        Shape shape();

        /// Creates the operator of a worker whose state is restored.
        KeyedOperator create(StepContext context);
    }

    final StepContext context;
    final KeySample sample = new KeySample();
    private long eventTime = Long.MIN_VALUE;

    KeyedOperator(StepContext context) {
        this.context = context;
    }

    /// The time before which no more events are expected. It is the same on all workers.
    public final long eventTime() {
        return eventTime;
    }

    /// Continues at the event time of a checkpoint.
    public void restore(long time) {
        advance(time);
    }

    public final void advance(long time) {
        eventTime = Math.max(eventTime, time);
    }

    public final KeySample sample() {
        return sample;
    }

    /// Mails what the operator has held back, if it is due at an event time.
    public void flush(long time) {}

    /// Handles the mail of all workers.
    public abstract void receive(List<ByteReader> mail);

    /// Writes to the store, or includes in the checkpoint, what the operator has received, but kept on the heap.
    public void beforeCheckpoint() {}

    /// About how much of the heap the operator takes beside its store, as far as that grows with the open windows.
    public long heapBytes() {
        return 0;
    }

    /// Emits what is due, as long as the round has room.
    ///
    /// @return whether nothing is left that is due
    public abstract boolean fire();

    /// The event time at which the next result is due, or [Long#MAX_VALUE].
    public abstract long nextDue();
}
