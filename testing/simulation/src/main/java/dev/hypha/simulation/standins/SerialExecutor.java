package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.testkit.internal.mix.Invariant;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/// One thread that runs tasks at their times: the timers of a node, or an event loop. No task may wait.
public final class SerialExecutor extends ScheduledThreadPoolExecutor {
    /// More than all stalls of a seed together.
    private static final long TASK_NANOS_MAX = Duration.ofMillis(600).toNanos();

    private final Scheduler scheduler = Scheduler.current();
    private final NavigableSet<Task> tasks = new TreeSet<>();
    private final Thread thread;
    private final boolean mayWait;
    private long tasksMade;
    private boolean idle;
    private boolean closed;

    private final class Task extends CompletableFuture<Object> implements ScheduledFuture<Object> {
        private final long order = tasksMade++;
        private final long at;
        private final Runnable action;

        Task(long at, Runnable action) {
            this.at = at;
            this.action = action;
        }

        @Override
        public boolean cancel(boolean interrupt) {
            return tasks.remove(this);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(Duration.ofNanos(at - scheduler.nanos()));
        }

        @Override
        public int compareTo(Delayed delayed) {
            Task other = (Task) delayed;
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    /// Starts the thread.
    public SerialExecutor(int threads, ThreadFactory factory) {
        this(factory, false);
        if (threads != 1) {
            throw new IllegalArgumentException("only timers with 1 thread are simulated, not with " + threads);
        }
    }

    private SerialExecutor(ThreadFactory factory, boolean mayWait) {
        super(0);
        this.mayWait = mayWait;
        thread = factory.newThread(this::runTasks);
        if (!mayWait) {
            Threads.forbidWaiting(thread);
        }
        Threads.start(thread);
    }

    /// Makes one whose tasks may block, and that drops those which come after its end.
    static SerialExecutor thatMayWait(ThreadFactory factory) {
        return new SerialExecutor(factory, true);
    }

    /// Whether the calling thread is this one.
    public boolean isCurrent() {
        return Threads.currentThread().equals(thread);
    }

    private void runTasks() {
        while (true) {
            long nanos = tasks.isEmpty() ? Long.MAX_VALUE : tasks.first().at - scheduler.nanos();
            if (nanos <= 0) {
                run(tasks.removeFirst().action);
            } else if (closed) {
                return;
            } else {
                idle = true;
                scheduler.park(nanos);
                idle = false;
            }
        }
    }

    private void run(Runnable action) {
        long start = scheduler.nanos();
        try {
            action.run();
        } catch (RuntimeException e) {
            scheduler.trace().threw("a timer or an event loop", e);
        }
        long nanos = scheduler.nanos() - start;
        if (nanos > TASK_NANOS_MAX && !mayWait) {
            scheduler
                    .trace()
                    .violated(
                            Invariant.NO_WAITING,
                            "a timer or an event loop waited",
                            thread.getName() + " for " + Duration.ofNanos(nanos));
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable action, long time, TimeUnit unit) {
        if (closed && mayWait) {
            return new Task(0, action);
        } else if (closed) {
            throw new RejectedExecutionException(thread.getName() + " has ended");
        }
        Task task = new Task(scheduler.nanos() + Math.clamp(unit.toNanos(time), 0, Long.MAX_VALUE / 2), action);
        tasks.add(task);
        if (idle && tasks.first().equals(task)) {
            Threads.unpark(thread);
        }
        return task;
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable action, long first, long pause, TimeUnit unit) {
        return schedule(
                () -> {
                    action.run();
                    if (!closed) {
                        var _ = scheduleWithFixedDelay(action, pause, pause, unit);
                    }
                },
                first,
                unit);
    }

    /// Ends after the tasks that are due.
    @Override
    public void shutdown() {
        closed = true;
        Threads.unpark(thread);
        super.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        closed = true;
        tasks.clear();
        Threads.interrupt(thread);
        return super.shutdownNow();
    }
}
