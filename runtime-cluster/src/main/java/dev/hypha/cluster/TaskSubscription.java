package dev.hypha.cluster;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.core.TaskEventFilter;
import dev.hypha.core.TaskEventPage;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.NodeLog;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;

/// A subscription of [Operator#subscribe]. One thread fetches the events of all workers, with one request to each at a
/// time, so a silent worker delays no other.
public final class TaskSubscription implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(TaskSubscription.class);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final long id = new SecureRandom().nextLong();
    private final Operator operator;
    private final TaskEventFilter filter;
    private final TaskEventListener listener;
    private final Map<NodeId, Reader> readers = new HashMap<>();
    private volatile boolean isClosed;

    private TaskSubscription(Operator operator, TaskEventFilter filter, TaskEventListener listener) {
        this.operator = operator;
        this.filter = filter;
        this.listener = listener;
    }

    static TaskSubscription start(Operator operator, TaskEventFilter filter, TaskEventListener listener)
            throws InterruptedException {
        TaskSubscription subscription = new TaskSubscription(operator, filter, listener);
        for (NodeId worker : operator.workers()) {
            subscription.readers.put(worker, subscription.new Reader(worker));
        }
        for (Reader reader : subscription.readers.values()) {
            var unusedOutcome = reader.request.outcome();
        }
        // A platform thread, so that the listener is not behind functions that only compute.
        new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-task-events"), subscription::read).start();
        return subscription;
    }

    private Duration read() throws InterruptedException {
        try {
            if (isClosed) {
                readers.keySet().forEach(worker -> operator.send(OperationsCalls.endTaskEvents(id), worker));
                return BackgroundLoop.END;
            }
            Set<NodeId> workers = operator.presentWorkers();
            for (NodeId worker : workers) {
                if (!readers.containsKey(worker)) {
                    readers.put(worker, new Reader(worker));
                    gap(worker, OptionalLong.empty(), "it has joined, and may have run tasks before it was asked");
                }
            }
            boolean wasBusy = false;
            for (Reader reader : List.copyOf(readers.values())) {
                wasBusy |= reader.proceed(workers.contains(reader.node));
            }
            return wasBusy ? Duration.ofMillis(1) : PAUSE;
        } catch (IllegalStateException e) {
            LOG.debug("a subscription ends with its runtime", e);
            return BackgroundLoop.END;
        }
    }

    private void gap(NodeId node, OptionalLong events, String reason) {
        tell(() -> listener.onGap(new TaskEventListener.Gap(node, events, reason)));
    }

    private void tell(Runnable call) {
        try {
            if (!isClosed) {
                call.run();
            }
        } catch (RuntimeException e) {
            LOG.warn("a listener to the events of tasks has thrown; the subscription goes on", e);
        }
    }

    /// Ends the subscription. A call of the listener that has begun may still run.
    @Override
    public void close() {
        isClosed = true;
    }

    /// The position in the events of one worker.
    private final class Reader {
        final NodeId node;
        JoinHandle<TaskEventPage> request;
        private long feed;
        private long next;
        private long askedAt;
        private boolean isFailing;

        Reader(NodeId node) {
            this.node = node;
            this.request = ask();
        }

        private JoinHandle<TaskEventPage> ask() {
            askedAt = System.nanoTime();
            return operator.send(OperationsCalls.taskEvents(id, filter, feed, next), node);
        }

        /// Handles the answer if it has come, and returns whether it had events.
        boolean proceed(boolean isPresent) throws InterruptedException {
            if (!request.isDone()) {
                return false;
            }
            if (request.outcome() instanceof Outcome.Success<TaskEventPage>(TaskEventPage page)) {
                deliver(page);
                request = ask();
                return !page.events().isEmpty();
            } else if (!isFailing
                    && request.outcome() instanceof Outcome.Failed<TaskEventPage>(var _, Failure failure)) {
                isFailing = true;
                gap(node, OptionalLong.empty(), "it does not answer: " + failure.message());
            }
            if (!isPresent) {
                readers.remove(node);
            } else if (System.nanoTime() - askedAt > RETRY_NANOS) {
                request = ask();
            }
            return false;
        }

        private void deliver(TaskEventPage page) {
            if (page.feed() != feed) {
                if (feed != 0 && !isFailing) {
                    gap(node, OptionalLong.empty(), "it has restarted, or was not asked for a minute");
                }
                feed = page.feed();
                next = 0;
            }
            isFailing = false;
            if (page.first() > next) {
                gap(node, OptionalLong.of(page.first() - next), "they came faster than the subscriber took them");
            }
            page.events().forEach(event -> tell(() -> listener.onEvent(event)));
            next = page.first() + page.events().size();
        }
    }
}
