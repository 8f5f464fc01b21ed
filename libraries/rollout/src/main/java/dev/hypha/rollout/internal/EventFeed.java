package dev.hypha.rollout.internal;

import dev.hypha.coordination.Change;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import dev.hypha.rollout.PlanEvent;
import dev.hypha.rollout.RolloutEvent;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/// Reads the stored events of tasks or of plans, in the order of their positions.
public final class EventFeed<E> {
    private static final Duration CONSUMER_TTL = Duration.ofSeconds(8);

    private final PlanStore planStore;
    private final Registers<E> events;
    private final String prefix;

    /// An event cannot contain its own revision when it is written, so it gets its position when it is read.
    private final Function<Versioned<E>, E> positioned;

    private EventFeed(PlanStore planStore, Registers<E> events, String prefix, Function<Versioned<E>, E> positioned) {
        this.planStore = planStore;
        this.events = events;
        this.prefix = prefix;
        this.positioned = positioned;
    }

    /// The events of tasks whose ids have a prefix.
    public static EventFeed<RolloutEvent> ofTasks(PlanStore planStore, String prefix) {
        return new EventFeed<>(planStore, planStore.events, PlanStore.EVENTS + prefix, stored -> {
            RolloutEvent it = stored.value();
            return new RolloutEvent(
                    it.plan(), it.tenant(), it.sequence(), stored.revision(), it.at(), it.kind(), it.details());
        });
    }

    /// The events of plans whose ids have a prefix.
    public static EventFeed<PlanEvent> ofPlans(PlanStore planStore, String prefix) {
        return new EventFeed<>(planStore, planStore.planEvents, PlanStore.PLAN_EVENTS + prefix, stored -> {
            PlanEvent it = stored.value();
            return new PlanEvent(it.plan(), it.sequence(), stored.revision(), it.at(), it.kind(), it.details());
        });
    }

    public List<E> after(long position) throws InterruptedException {
        return of(events.list(prefix), position).stream().map(positioned).toList();
    }

    public Subscription watch(long after, Consumer<E> listener) {
        return watchStored(after, stored -> listener.accept(positioned.apply(stored)));
    }

    /// A reset repeats events, so those that were reported are dropped.
    private Subscription watchStored(long after, Consumer<Versioned<E>> listener) {
        AtomicLong seen = new AtomicLong(after);
        return events.watch(prefix, after, change -> {
            for (Versioned<E> event : of(change, seen.getAndSet(change.revision()))) {
                if (!Thread.currentThread().isInterrupted()) {
                    listener.accept(event);
                }
            }
        });
    }

    /// Passes the events to the one consumer that is elected, and stores its position after each.
    ///
    /// @param key of its position, and of its lock
    public Subscription consume(String key, Consumer<E> consumer) {
        Registers<Long> positions = planStore.coordination.registers(PlanStore.SPACE, Long.class);
        return planStore.coordination.stand(PlanStore.SPACE + "/" + key, CONSUMER_TTL, leadership -> {
            // The consumer runs on this thread, so that its exception ends the leadership and the event comes again.
            SynchronousQueue<Versioned<E>> next = new SynchronousQueue<>();
            try (Subscription _ =
                    watchStored(positions.get(key).map(Versioned::value).orElse(0L), event -> handOver(next, event))) {
                while (leadership.valid()) {
                    Versioned<E> event = next.take();
                    consumer.accept(positioned.apply(event));
                    positions.put(key, event.revision(), leadership.condition());
                }
            }
        });
    }

    private List<Versioned<E>> of(Change<E> change, long after) {
        return switch (change) {
            case Change.Put<E> put -> List.of(new Versioned<>(put.value(), put.revision()));
            case Change.Deleted<E> _ -> List.of();
            case Change.Reset<E> reset ->
                reset.all().values().stream()
                        .filter(each -> each.revision() > after)
                        .sorted(Comparator.comparingLong(Versioned::revision))
                        .toList();
        };
    }

    private static <T> void handOver(BlockingQueue<T> queue, T event) {
        try {
            queue.put(event);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
