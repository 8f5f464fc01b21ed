package dev.hypha.core;

import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/// Detects that new virtual threads cannot run, because functions that only compute occupy all processors. Nothing
/// else would show this: the node appears to be alive, but its calls do not start.
///
/// It regularly starts a thread that does nothing, and checks whether that thread has run. All checks are made by
/// one thread.
final class SchedulerWatch {
    private static final Logger LOG = NodeLog.of(SchedulerWatch.class);
    private static final long PERIOD_MILLIS = 1_000;

    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Consumer<Runnable> starter;
    private final LongSupplier nanoTime;
    private final Consumer<Duration> starved;
    private volatile boolean pending;
    private long startedNanos;
    private long warnedNanos;
    private boolean warned;

    /// @param starter starts a thread of the same kind as the threads of calls
    /// @param nanoTime the clock
    /// @param starved receives the time for which no thread has started, at most once a minute
    SchedulerWatch(Consumer<Runnable> starter, LongSupplier nanoTime, Consumer<Duration> starved) {
        this.starter = starter;
        this.nanoTime = nanoTime;
        this.starved = starved;
    }

    /// Makes a node log a warning if calls cannot start. It only checks this while calls run.
    static void watch(NodeParts node) {
        SchedulerWatch watch =
                new SchedulerWatch(Thread::startVirtualThread, System::nanoTime, waited -> warn(node, waited));
        node.timers().everyMillis(PERIOD_MILLIS, () -> {
            if (node.executions().gate().running() > 0) {
                watch.look();
            }
        });
    }

    private static void warn(NodeParts node, Duration waited) {
        Map<String, Long> running = new Inspection(node)
                .tasks(TaskQuery.ALL).tasks().stream()
                        .filter(task -> task.state() != TaskInfo.State.QUEUED)
                        .collect(Collectors.groupingBy(TaskInfo::function, TreeMap::new, Collectors.counting()));
        LOG.warn(
                "HYP-RUN-006 node {}: no call could start for {} ms, as threads compute without a pause, or the machine is"
                        + " overloaded. Running calls by function: {}. Functions that compute for long should call"
                        + " TaskContext.current().pause() every some milliseconds; or lower 'concurrency'",
                node.id(),
                waited.toMillis(),
                running);
    }

    /// Checks whether the last thread has run. If so, starts the next one.
    void look() {
        long now = nanoTime.getAsLong();
        if (!pending) {
            pending = true;
            startedNanos = now;
            starter.accept(() -> pending = false);
            return;
        }
        long waited = now - startedNanos;
        if (waited > PATIENCE_NANOS && (!warned || now - warnedNanos > SILENCE_NANOS)) {
            warned = true;
            warnedNanos = now;
            starved.accept(Duration.ofNanos(waited));
        }
    }
}
