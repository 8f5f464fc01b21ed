package dev.hypha.core;

import dev.hypha.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The events that a node keeps for its subscribers until they have fetched them. Without subscribers, an event costs
/// one read. A call never waits for a subscriber: what does not fit is only counted. Thread safe.
final class TaskEventFeeds {
    static final int KEPT_MAX = 20_000;
    private static final int PAGE_MAX = 2_000;
    private static final int FEEDS_MAX = 64;
    private static final int FAILURE_CHARS_MAX = 300;

    /// A subscriber that has not asked for this long is gone.
    private static final long SILENCE_NANOS = Duration.ofMinutes(1).toNanos();

    private record Kept(long number, TaskEvent event) {}

    private static final class Feed {
        final long subscription;
        final long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        final TaskEventFilter filter;
        private final Deque<Kept> kept = new ArrayDeque<>();
        private long next;
        volatile long askedAt = System.nanoTime();

        Feed(long subscription, TaskEventFilter filter) {
            this.subscription = subscription;
            this.filter = filter;
        }

        synchronized void add(TaskEvent.Kind kind, Execution execution, @Nullable Failure failure) {
            if (kept.size() < KEPT_MAX) {
                kept.add(new Kept(
                        next,
                        new TaskEvent(
                                kind,
                                Instant.now(),
                                execution.node(),
                                execution.id(),
                                execution.function().name(),
                                execution.name(),
                                execution.attempt(),
                                execution.demands().resources(),
                                Optional.ofNullable(failure)
                                        .map(it -> TaskLog.cut(it.code() + " " + it.message(), FAILURE_CHARS_MAX)))));
            }
            next++;
        }

        /// Events stay until a later request shows that they have arrived.
        synchronized TaskEventPage page(long from) {
            askedAt = System.nanoTime();
            while (!kept.isEmpty() && kept.getFirst().number < from) {
                kept.removeFirst();
            }
            long first = kept.isEmpty() ? next : kept.getFirst().number;
            List<TaskEvent> events = new ArrayList<>();
            for (Kept each : kept) {
                if (each.number != first + events.size() || events.size() == PAGE_MAX) {
                    break;
                }
                events.add(each.event);
            }
            return new TaskEventPage(id, first, events);
        }
    }

    private volatile List<Feed> feeds = List.of();

    void tell(TaskEvent.Kind kind, Execution execution, @Nullable Failure failure) {
        List<Feed> current = feeds;
        if (!current.isEmpty() && execution.isListed()) {
            for (Feed feed : current) {
                if (feed.filter.matches(kind, execution)) {
                    feed.add(kind, execution, failure);
                }
            }
        }
    }

    TaskEventPage page(long subscription, TaskEventFilter filter, long feedId, long from) {
        Feed feed = feed(subscription, filter);
        return feed.page(feed.id == feedId ? from : 0);
    }

    private synchronized Feed feed(long subscription, TaskEventFilter filter) {
        for (Feed feed : feeds) {
            if (feed.subscription == subscription) {
                return feed;
            }
        }
        if (feeds.size() == FEEDS_MAX) {
            throw new IllegalStateException(
                    "the node has " + FEEDS_MAX + " subscribers to its tasks already; close one");
        }
        feeds = Stream.concat(feeds.stream(), Stream.of(new Feed(subscription, filter)))
                .toList();
        return feeds.getLast();
    }

    boolean end(long subscription) {
        return removeIf(feed -> feed.subscription == subscription);
    }

    void tick() {
        if (!feeds.isEmpty()) {
            removeIf(feed -> System.nanoTime() - feed.askedAt > SILENCE_NANOS);
        }
    }

    private synchronized boolean removeIf(Predicate<Feed> isOver) {
        int before = feeds.size();
        feeds = feeds.stream().filter(isOver.negate()).toList();
        return feeds.size() < before;
    }
}
