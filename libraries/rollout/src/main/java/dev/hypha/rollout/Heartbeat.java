package dev.hypha.rollout;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.rollout.internal.Texts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the progress of all running tasks. It has a platform thread, so it continues while steps compute.
final class Heartbeat implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutDriver.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final int IDLE_PERIODS = 5;

    /// For all tasks together, so that a beat fits into one write.
    private static final int LENGTH_MAX = 40_000;

    private final Term.Tools tools;
    private final Hold office;
    private final Collection<TaskRunner> runners;
    private volatile long dueAt = System.nanoTime();

    Heartbeat(Term.Tools tools, Hold office, Collection<TaskRunner> runners) {
        this.tools = tools;
        this.office = office;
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
            for (long round = 0; office.valid(); round++) {
                if ((runners.isEmpty() && round % IDLE_PERIODS != 0) || beat()) {
                    dueAt = System.nanoTime() + PERIOD.toNanos();
                }
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            // the term has ended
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
            tools.ledger()
                    .beats
                    .put(
                            Ledger.HEARTBEAT,
                            new Ledger.Beat(
                                    new PlanStatus.DriverBeat(
                                            tools.node(), Instant.now().truncatedTo(ChronoUnit.MILLIS)),
                                    progress),
                            office.condition());
            return true;
        } catch (CoordinationException e) {
            LOG.debug("a heartbeat was not stored", e);
            return false;
        }
    }
}
