package dev.hypha.rollout.internal;

import dev.hypha.coordination.Change;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.RolloutEvent;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Reads stored events in the order of their positions.
///
/// @param prefix the beginning of their ids
public record EventFeed(PlanStore planStore, String prefix) {
    private static final Duration CONSUMER_TTL = Duration.ofSeconds(8);

    public List<RolloutEvent> after(long position) throws InterruptedException {
        return of(planStore.events.list(PlanStore.EVENTS + prefix), position);
    }

    /// A reset repeats events, so those that were reported are dropped.
    public Subscription watch(long after, Consumer<RolloutEvent> listener) {
        AtomicLong seen = new AtomicLong(after);
        return planStore.events.watch(PlanStore.EVENTS + prefix, after, change -> {
            for (RolloutEvent event : of(change, seen.getAndSet(change.revision()))) {
                if (!Thread.currentThread().isInterrupted()) {
                    listener.accept(event);
                }
            }
        });
    }

    /// Passes the events to the one consumer of this name that is elected, and stores its position after each.
    public Subscription consume(String name, Consumer<RolloutEvent> consumer) {
        Registers<Long> positions = planStore.coordination.registers(PlanStore.SPACE, Long.class);
        String key = "consumer/" + name;
        return planStore.coordination.stand(PlanStore.SPACE + "/" + key, CONSUMER_TTL, leadership -> {
            // The consumer runs on this thread, so that its exception ends the leadership and the event comes again.
            SynchronousQueue<RolloutEvent> next = new SynchronousQueue<>();
            try (Subscription _ =
                    watch(positions.get(key).map(Versioned::value).orElse(0L), event -> handOver(next, event))) {
                while (leadership.valid()) {
                    RolloutEvent event = next.take();
                    consumer.accept(event);
                    positions.put(key, event.position(), leadership.condition());
                }
            }
        });
    }

    private static List<RolloutEvent> of(Change<RolloutEvent> change, long after) {
        return switch (change) {
            case Change.Put<RolloutEvent> put -> List.of(storedAt(put.value(), put.revision()));
            case Change.Deleted<RolloutEvent> _ -> List.of();
            case Change.Reset<RolloutEvent> reset ->
                reset.all().values().stream()
                        .filter(each -> each.revision() > after)
                        .map(each -> storedAt(each.value(), each.revision()))
                        .sorted(Comparator.comparingLong(RolloutEvent::position))
                        .toList();
        };
    }

    /// An event cannot contain its own revision when it is written, so it gets its position when it is read.
    private static RolloutEvent storedAt(RolloutEvent event, long revision) {
        return new RolloutEvent(
                event.plan(), event.tenant(), event.sequence(), revision, event.at(), event.kind(), event.details());
    }

    private static void handOver(BlockingQueue<RolloutEvent> queue, RolloutEvent event) {
        try {
            queue.put(event);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
