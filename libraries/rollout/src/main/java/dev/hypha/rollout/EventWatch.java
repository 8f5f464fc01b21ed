package dev.hypha.rollout;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Subscription;
import dev.hypha.rollout.internal.EventFeed;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the events of one plan. It watches their registers if it may, and otherwise polls. Thread safe.
final class EventWatch<E> implements Subscription {
    private static final Logger LOG = LoggerFactory.getLogger(Rollouts.class);
    private static final Duration PERIOD = Duration.ofMillis(250);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final EventFeed<E> feed;
    private final Source<E> source;
    private final Consumer<E> listener;
    private final BackgroundLoop polls = new BackgroundLoop(
            Thread.ofVirtual().name("plan-events").inheritInheritableThreadLocals(false), this::poll);
    private final PollingWatches polling;

    /// Is counted down when the next poll that begins has ended.
    private final AtomicReference<CountDownLatch> nextPoll = new AtomicReference<>(new CountDownLatch(1));

    private volatile Optional<Thread> poller = Optional.empty();
    private long position;
    private boolean isFailing;
    private volatile boolean isClosed;
    private Optional<Subscription> ofRegisters = Optional.empty();

    /// The events, as the watcher's rights give them.
    interface Source<E> {
        String plan();

        boolean mayWatchRegisters() throws InterruptedException;

        List<E> after(long position) throws InterruptedException;

        long positionOf(E event);
    }

    EventWatch(EventFeed<E> feed, Source<E> source, long after, Consumer<E> listener, PollingWatches polling) {
        this.polling = polling;
        this.feed = feed;
        this.source = source;
        this.position = after;
        this.listener = listener;
    }

    Subscription start() {
        polling.add(this);
        var _ = polls.start();
        return this;
    }

    String plan() {
        return source.plan();
    }

    /// Polls now, and waits for that, unless the listener itself asks.
    void awaitPoll(Duration patience) throws InterruptedException {
        if (!poller.equals(Optional.of(Thread.currentThread()))) {
            CountDownLatch polled = nextPoll.get();
            polls.wake();
            var _ = polled.await(patience.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private Duration poll() throws InterruptedException {
        poller = Optional.of(Thread.currentThread());
        CountDownLatch polled = nextPoll.getAndSet(new CountDownLatch(1));
        try {
            Duration pause = report();
            if (pause.equals(BackgroundLoop.END)) {
                endPolling();
            }
            return pause;
        } finally {
            polled.countDown();
        }
    }

    private void endPolling() {
        polling.remove(this);
        nextPoll.getAndSet(new CountDownLatch(0)).countDown();
    }

    private Duration report() throws InterruptedException {
        try {
            if (source.mayWatchRegisters()) {
                watchRegisters();
                return BackgroundLoop.END;
            }
            long begun = System.nanoTime();
            List<E> events = source.after(position);
            Duration pause = PERIOD.plusNanos(System.nanoTime() - begun); // many events take long to read
            isFailing = false;
            events.stream().takeWhile(_ -> !isClosed).forEach(this::deliver);
            return pause;
        } catch (CoordinationException e) {
            if (e.kind() == CoordinationException.Kind.CLOSED) {
                return BackgroundLoop.END;
            } else if (!isFailing && !isClosed) {
                LOG.warn("the watch of a plan's events keeps trying: {}", e.getMessage());
            }
            isFailing = true;
            return AFTER_FAILURE;
        }
    }

    private void deliver(E event) {
        position = source.positionOf(event);
        try {
            listener.accept(event);
        } catch (RuntimeException e) {
            LOG.error("the watch of a plan's events has failed for one event, and continues with the next", e);
        }
    }

    private synchronized void watchRegisters() {
        if (!isClosed) {
            ofRegisters = Optional.of(feed.watch(position, listener));
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        polls.close();
        endPolling();
        ofRegisters.ifPresent(Subscription::close);
    }
}
