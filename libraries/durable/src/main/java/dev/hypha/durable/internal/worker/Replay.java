package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Claim;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The way of a woken parent back to the wait in which it was parked. Thread safe.
///
/// A cancel is held back until the function is there, so that it meets the same `catch` as in memory. The reason in
/// the column `waiting` names that wait. A function that takes another way gets its cancel before it does anything new.
///
/// After `continueAsNew`, a cancel is held back in the same way until the first step, wait or request, so that the
/// function can store its compensations again.
final class Replay {
    // A function that repeats no step for this long has probably taken another way. A run that began with its cancel
    // gets longer, because all of its own code before the wait is still to come.
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration PATIENCE_FROM_START = Duration.ofSeconds(10);

    private final Optional<String> parkedIn;
    private final Runnable cancel;
    private final Duration cancelDelay;
    private final Runnable whenDelayIsOver;
    private boolean over;
    private boolean hasEnded;
    private boolean awaitsFirstStep;
    private boolean holdsCancel;
    private volatile boolean hasProgressed;

    /// @param cancel interrupts the function
    /// @param cancelDelay how long a cancel is held back after `continueAsNew`
    Replay(Claim claim, Runnable cancel, Duration cancelDelay, Runnable whenDelayIsOver) {
        this.cancelDelay = cancelDelay;
        this.whenDelayIsOver = whenDelayIsOver;
        this.parkedIn = claim.waiting().filter(it -> !Wake.read(it).blocked());
        this.cancel = cancel;
        this.holdsCancel = claim.cancelledWhileParked();
        this.over = parkedIn.isEmpty() && !holdsCancel;
        if (holdsCancel && claim.waiting().isEmpty()) {
            holdUntilFirstStep();
        } else if (holdsCancel) {
            endWithoutProgress(PATIENCE_FROM_START);
        }
    }

    /// Passes a cancel on, now or at the end of the replay.
    void cancel() {
        synchronized (this) {
            if (!over && !awaitsFirstStep) {
                if (!holdsCancel) {
                    endWithoutProgress(PATIENCE);
                }
                holdsCancel = true;
                return;
            }
            over = true;
        }
        cancel.run();
    }

    /// The same for a workflow that has continued as new with open compensations.
    void cancelAfterFirstStep() {
        synchronized (this) {
            if (!hasEnded && parkedIn.isEmpty()) {
                if (!holdsCancel) {
                    holdUntilFirstStep();
                }
                return;
            }
        }
        cancel();
    }

    private synchronized void holdUntilFirstStep() {
        over = false;
        holdsCancel = true;
        awaitsFirstStep = true;
        after(cancelDelay, replay -> {
            if (replay.onlyAwaitsCancel()) {
                replay.whenDelayIsOver.run();
                replay.end();
            }
        });
    }

    private void endWithoutProgress(Duration time) {
        hasProgressed = false;
        after(time, replay -> replay.checkProgress(time));
    }

    private void after(Duration time, Consumer<Replay> action) {
        WeakReference<Replay> replay = new WeakReference<>(this); // the timer must not keep an ended run in memory
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> Optional.ofNullable(replay.get()).ifPresent(action));
    }

    private void checkProgress(Duration time) {
        if (hasProgressed) {
            endWithoutProgress(time);
        } else {
            end();
        }
    }

    /// Notes that the function has repeated a step.
    void progress() {
        hasProgressed = true;
    }

    /// Whether a wait is the one that ends the replay.
    boolean endsIn(String reason) {
        return !isOver() && parkedIn.filter(it -> Wake.hasReason(it, reason)).isPresent();
    }

    /// Whether the function has yet to reach the wait of its own code in which it was parked.
    boolean isBeforeItsWait() {
        return !isOver()
                && parkedIn.filter(it ->
                                Stream.of("sleeps ", "awaits ", "waits for '").anyMatch(it::startsWith))
                        .isPresent();
    }

    /// Notes that the function is where it was, or does something new.
    void end() {
        boolean cancels;
        synchronized (this) {
            over = true;
            hasEnded = true;
            cancels = holdsCancel;
        }
        if (cancels) {
            cancel.run();
        }
    }

    synchronized boolean isOver() {
        return over;
    }

    /// Whether the function only runs to get its cancel, and has not got it. It must neither change anything nor
    /// succeed.
    synchronized boolean onlyAwaitsCancel() {
        return holdsCancel && !over;
    }
}
