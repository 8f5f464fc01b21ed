package dev.hypha.core.internal.children;

import java.time.Duration;

/// Short waits that must also happen on the thread of a cancelled call.
public final class Uninterrupted {
    /// A wait with a timeout, such as `process::waitFor`.
    @FunctionalInterface
    public interface Wait {
        boolean atMost(Duration time) throws InterruptedException;
    }

    private Uninterrupted() {}

    /// Waits, and keeps an interrupt for later code.
    public static void await(Duration time, Wait wait) {
        long begun = System.nanoTime();
        try {
            wait.atMost(time);
        } catch (InterruptedException e) {
            await(time.minusNanos(System.nanoTime() - begun), wait);
            Thread.currentThread().interrupt();
        }
    }
}
