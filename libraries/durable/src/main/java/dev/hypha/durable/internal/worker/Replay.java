package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Claim;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The way of a woken parent back to the wait in which it was parked. Thread safe.
///
/// A cancel is held back until the function is there, so that it meets the same `catch` as in memory. The reason in
/// the column `waiting` names that wait. A function that takes another way gets its cancel before it does anything new.
final class Replay {
    /// How long a cancel that comes during the replay waits for it. The function may have taken another way, on which
    /// it asks nothing of the store.
    private static final long PATIENCE_SECONDS = 10;

    private final Optional<String> parkedIn;
    private final boolean cancelledWhileParked;
    private final Runnable cancel;
    private boolean over;
    private boolean holdsCancel;

    /// @param cancel interrupts the function
    Replay(Claim claim, Runnable cancel) {
        this.parkedIn = claim.waiting().filter(it -> !Wake.read(it).blocked());
        this.cancelledWhileParked = claim.cancelledWhileParked();
        this.cancel = cancel;
        this.holdsCancel = cancelledWhileParked;
        this.over = parkedIn.isEmpty() && !cancelledWhileParked;
    }

    /// Passes a cancel on, now or at the end of the replay.
    void cancel() {
        synchronized (this) {
            if (!over) {
                if (!holdsCancel) {
                    CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS)
                            .execute(this::end);
                }
                holdsCancel = true;
                return;
            }
        }
        cancel.run();
    }

    /// Notes that the function enters a wait, which may be over already.
    void enters(String reason) {
        if (!isOver() && parkedIn.filter(it -> Wake.hasReason(it, reason)).isPresent()) {
            end();
        }
    }

    /// Notes that the function is where it was, or does something new.
    void end() {
        boolean cancels;
        synchronized (this) {
            over = true;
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
    boolean onlyAwaitsCancel() {
        return cancelledWhileParked && !isOver();
    }
}
