package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.state.LoggedState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// What all steps of a worker share during a round: its order, its deadline, and the account of their time.
final class RoundState {
    final WorkerContext context;
    final LoggedState store;
    final List<Outbox> outboxes = new ArrayList<>();
    Round round = Round.NONE;

    /// The latest event time in the current read of a partition.
    long observed;

    /// The time of all steps so far.
    long spentNanos;

    /// See [StepRunner#SET].
    boolean hasOldWorkers;

    private long deadline;

    RoundState(WorkerContext context, LoggedState store) {
        this.context = context;
        this.store = store;
    }

    long nanos() {
        return context.nanos().getAsLong();
    }

    void allow(int millis) {
        deadline = nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    boolean hasRoom() {
        for (Outbox outbox : outboxes) {
            if (outbox.isFull()) {
                return false;
            }
        }
        return nanos() - deadline < 0;
    }
}
