package dev.hypha.rollout.internal;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.rollout.PlanStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;

/// Stores the progress of all running tasks. It has a platform thread, so it continues while steps compute.
final class Heartbeat implements Runnable {
    private static final Logger LOG = DriverContext.LOG;
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final int IDLE_PERIODS = 5;

    /// For all tasks together, so that a beat fits into one write.
    private static final int LENGTH_MAX = 40_000;

    private final DriverContext context;
    private final Hold leadership;
    private final Collection<TaskRunner> runners;
    private volatile long dueAt = System.nanoTime();

    Heartbeat(DriverContext context, Hold leadership, Collection<TaskRunner> runners) {
        this.context = context;
        this.leadership = leadership;
        this.runners = runners;
    }

    long active() {
        return runners.stream().filter(runner -> runner.task().runs()).count();
    }

    /// How long the next beat is overdue.
    Duration lag() {
        return Duration.ofNanos(Math.max(0, System.nanoTime() - dueAt));
    }

    @Override
    public void run() {
        try {
            for (long round = 0; leadership.valid(); round++) {
                if ((runners.isEmpty() && round % IDLE_PERIODS != 0) || beat()) {
                    dueAt = System.nanoTime() + PERIOD.toNanos();
                }
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            // the session has ended
        }
    }

    private boolean beat() throws InterruptedException {
        Map<String, String> progress = new HashMap<>();
        int length = 0;
        for (TaskRunner runner : runners) {
            String text = Texts.cut(runner.progress(), 250);
            length += runner.task().id().length() + text.length();
            if (length < LENGTH_MAX) {
                progress.put(runner.task().id(), text);
            }
        }
        try {
            context.planStore()
                    .beats
                    .put(
                            PlanStore.HEARTBEAT,
                            new PlanStore.Beat(
                                    new PlanStatus.DriverBeat(
                                            context.node(), Instant.now().truncatedTo(ChronoUnit.MILLIS)),
                                    progress),
                            leadership.condition());
            return true;
        } catch (CoordinationException e) {
            LOG.debug("a heartbeat was not stored", e);
            return false;
        }
    }
}
