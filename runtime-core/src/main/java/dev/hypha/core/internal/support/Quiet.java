package dev.hypha.core.internal.support;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Waits until a node has no more work. It checks this every few milliseconds, which is cheap enough for drains, but
/// not for frequent use.
public final class Quiet {
    private static final long LOOK_NANOS = 2_000_000;

    private Quiet() {}

    /// Waits until `quiet` holds.
    ///
    /// @return whether it did within `timeout`
    public static boolean await(Duration timeout, BooleanSupplier quiet) throws InterruptedException {
        long end = System.nanoTime() + TimeLimit.saturatedNanos(timeout);
        while (!quiet.getAsBoolean()) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            LockSupport.parkNanos(LOOK_NANOS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return true;
    }
}
