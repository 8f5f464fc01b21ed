package dev.hypha.testkit.internal;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Waits for a condition in a test. It looks less often the longer it waits, so that it leaves the processors to the
/// work that it waits for.
///
/// Every method throws `AssertionError` after two minutes, or when the time-out of the test interrupts it.
public final class Await {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int PAUSE_MILLIS_MAX = 25;

    private Await() {}

    /// Waits until a condition holds.
    public static void until(Callable<Boolean> condition) {
        until("the condition", condition);
    }

    /// Waits until a condition holds.
    ///
    /// @param what describes the condition, for the failure
    public static void until(String what, Callable<Boolean> condition) {
        until(() -> what, condition);
    }

    /// Waits until a condition holds.
    ///
    /// @param what describes the condition when the wait has failed
    public static void until(Supplier<String> what, Callable<Boolean> condition) {
        poll(condition, holds -> holds, _ -> what.get());
    }

    /// Reads a value until it fits, and returns that one. The failure shows the last value.
    public static <T> T value(Callable<T> source, Predicate<? super T> fits) {
        return poll(source, fits, last -> "a value that fits; the last one is " + last);
    }

    private static <T> T poll(Callable<T> source, Predicate<? super T> fits, Function<T, String> what) {
        long begun = System.nanoTime();
        T value = read(source);
        for (int looks = 0; !fits.test(value); looks++) {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw new AssertionError("waited " + PATIENCE.toSeconds() + " s for " + what.apply(value));
            }
            try {
                Thread.sleep(Math.min(PAUSE_MILLIS_MAX, 1 + looks / 2));
            } catch (InterruptedException e) {
                throw new AssertionError("interrupted while waiting for " + what.apply(value), e);
            }
            value = read(source);
        }
        return value;
    }

    private static <T> T read(Callable<T> source) {
        try {
            return source.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError("the condition cannot be checked", e);
        }
    }
}
