package dev.hypha.testkit.coordination;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/// Waits for conditions in tests.
public final class Eventually {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private Eventually() {}

    /// Reads a value until it fits.
    ///
    /// @param <T> its type
    /// @param source reads it
    /// @param fits the condition
    /// @return the first value that fits
    /// @throws AssertionError with the last value, after 90 seconds
    public static <T> T await(Callable<T> source, Predicate<? super T> fits) throws Exception {
        long begun = System.nanoTime();
        for (int pause = 1; ; pause = Math.min(50, 2 * pause)) {
            T value = source.call();
            if (fits.test(value)) {
                return value;
            } else if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw new AssertionError(
                        "the condition does not hold after " + PATIENCE + "; the last value is " + value);
            }
            Thread.sleep(pause);
        }
    }

    /// Waits until a condition holds.
    ///
    /// @param condition the condition
    public static void await(Callable<Boolean> condition) throws Exception {
        boolean unusedTrue = await(condition, holds -> holds);
    }
}
