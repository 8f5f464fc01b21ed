package dev.hypha.testkit.coordination;

import dev.hypha.testkit.internal.Await;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/// Waits for conditions in tests.
public final class Eventually {

    private Eventually() {}

    /// Reads a value until it fits.
    ///
    /// @param <T> its type
    /// @param source reads it
    /// @param fits the condition
    /// @return the first value that fits
    /// @throws AssertionError with the last value, after two minutes
    public static <T> T await(Callable<T> source, Predicate<? super T> fits) throws Exception {
        return Await.value(source, fits);
    }

    /// Waits until a condition holds.
    ///
    /// @param condition the condition
    public static void await(Callable<Boolean> condition) throws Exception {
        Await.until(condition);
    }
}
