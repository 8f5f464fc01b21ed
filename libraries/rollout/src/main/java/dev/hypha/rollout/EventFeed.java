package dev.hypha.rollout;

import dev.hypha.coordination.Change;
import dev.hypha.coordination.Subscription;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Reads stored events in the order of their positions.
///
/// @param prefix the beginning of their ids
record EventFeed(Ledger ledger, String prefix) {

    List<RolloutEvent> after(long position) throws InterruptedException {
        return of(ledger.events.list(Ledger.EVENTS + prefix), position);
    }

    /// A reset repeats events, so those that were reported are dropped.
    Subscription watch(long after, Consumer<RolloutEvent> listener) {
        AtomicLong seen = new AtomicLong(after);
        return ledger.events.watch(Ledger.EVENTS + prefix, after, change -> {
            for (RolloutEvent event : of(change, seen.getAndSet(change.revision()))) {
                if (!Thread.currentThread().isInterrupted()) {
                    listener.accept(event);
                }
            }
        });
    }

    private static List<RolloutEvent> of(Change<RolloutEvent> change, long after) {
        return switch (change) {
            case Change.Put<RolloutEvent> put -> List.of(put.value().storedAt(put.revision()));
            case Change.Deleted<RolloutEvent> _ -> List.of();
            case Change.Reset<RolloutEvent> reset ->
                reset.all().values().stream()
                        .filter(each -> each.revision() > after)
                        .map(each -> each.value().storedAt(each.revision()))
                        .sorted(Comparator.comparingLong(RolloutEvent::position))
                        .toList();
        };
    }

    static void handOver(BlockingQueue<RolloutEvent> queue, RolloutEvent event) {
        try {
            queue.put(event);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
