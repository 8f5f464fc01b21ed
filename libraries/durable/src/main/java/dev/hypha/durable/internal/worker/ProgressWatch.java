package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.Optional;

/// Stops a run that has made no progress for its timeout. Thread safe.
///
/// The store's clock only says when to look. The JVM's clock decides, so that a test which advances the former stops
/// no call that works.
final class ProgressWatch {
    private static final String CODE = "HYP-DUR-037";

    private final Runs runs;
    private final Run run;
    private final Duration timeout;
    private volatile long progressNanos;

    // Guarded by this.
    private Optional<Runs.Timer> timer = Optional.empty();

    /// One for each wait of the run, one until it has started, and one from its end on.
    private int pauses = 1;

    ProgressWatch(Runs runs, Run run, Duration timeout) {
        this.runs = runs;
        this.run = run;
        this.timeout = timeout;
    }

    /// Sets no timer, because a loop may report in each turn.
    void progressed() {
        progressNanos = System.nanoTime();
    }

    synchronized void pause() {
        pauses++;
        cancelTimer();
    }

    /// Ends a pause, after which the run has its whole timeout.
    synchronized void resume() {
        progressed();
        if (--pauses == 0) {
            lookAfter(timeout);
        }
    }

    private void cancelTimer() {
        timer.ifPresent(runs::cancel);
        timer = Optional.empty();
    }

    private void lookAfter(Duration time) {
        cancelTimer();
        timer = Optional.of(runs.setTimer(runs.storeTime() + Millis.of(time), this::look));
    }

    private void look() {
        if (isOver()) {
            run.expire(new RunEnding(run, false, false).reportOfSilence(failure()));
        }
    }

    private synchronized boolean isOver() {
        if (pauses > 0) {
            return false;
        }
        long last = progressNanos;
        Duration left = timeout.minusNanos(System.nanoTime() - last);
        if (left.isPositive()) {
            lookAfter(left);
        }
        return !left.isPositive();
    }

    /// A `TimedOut` could not name the option, and every release reads this form.
    private Failure failure() {
        return new Failure.Incompatible(
                CODE,
                "the attempt has made no progress for " + Durations.text(timeout)
                        + "; call TaskContext.report or checkpoint more often, or raise its progressTimeout",
                true);
    }
}
