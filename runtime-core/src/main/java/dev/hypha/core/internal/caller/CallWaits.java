package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The wait of a pending call, and what its earlier waits have used up. Thread-safe.
public final class CallWaits {
    /// Null while the call is not pending.
    private volatile @Nullable WaitReason reason;

    private volatile int sinceMillis;

    @GuardedBy("this")
    private int lastRatedAttempt;

    @GuardedBy("this")
    private int capacityWaits;

    @GuardedBy("this")
    private long workerWaitNanos;

    /// Makes the call pending, at a time of the coarse clock.
    public synchronized void begin(WaitReason why, int nowMillis) {
        sinceMillis = nowMillis;
        reason = why;
        if (why instanceof WaitReason.Capacity) {
            capacityWaits++;
        }
    }

    /// Records that the wait is over. The call stays pending until a node has it.
    public synchronized void wake() {
        if (reason instanceof WaitReason.Rate rate) {
            lastRatedAttempt = rate.attempt();
        } else if (reason instanceof WaitReason.NewWorker worker) {
            workerWaitNanos += System.nanoTime() - worker.sinceNanos();
        }
        if (reason != null) {
            reason = WaitReason.READY;
        }
    }

    /// Records that a node has the call, or that it has ended.
    public synchronized void end() {
        reason = null;
    }

    public boolean isPending() {
        return reason != null;
    }

    public Optional<WaitReason> reason() {
        return Optional.ofNullable(reason);
    }

    public int sinceMillis() {
        return sinceMillis;
    }

    public synchronized boolean hasPassedRate(int attempt) {
        return lastRatedAttempt == attempt;
    }

    /// How often the call has waited for [WaitReason.Capacity].
    public synchronized int capacityWaits() {
        return capacityWaits;
    }

    /// How long the call has waited for a [WaitReason.NewWorker].
    public synchronized long workerWaitNanos() {
        return workerWaitNanos;
    }
}
