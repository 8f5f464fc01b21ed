package dev.hypha.jobs.internal;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointException.Kind;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Repeats operations that failed because the store was not available. If a server restarts, or a network fails for a
/// moment, this delays the job by some seconds instead of ending it.
///
/// @param limit the maximum total time of the pauses
/// @param pause between the first two attempts; doubled each time, up to [#PAUSE_MAX]
public record StorePatience(Duration limit, Duration pause) {
    /// The limits of drivers, which are long because nobody could continue in their place.
    public static final StorePatience OF_DRIVERS = new StorePatience(Duration.ofSeconds(30), Duration.ofMillis(100));

    /// The limits of workers. After that time they end, and the job restarts, which it does only a limited number
    /// of times.
    public static final StorePatience OF_WORKERS = new StorePatience(Duration.ofMillis(1500), Duration.ofMillis(100));

    /// For jobs that have no end, and so outlast any outage.
    public static final StorePatience ENDLESS =
            new StorePatience(ChronoUnit.FOREVER.getDuration(), Duration.ofMillis(100));

    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

    /// An operation that needs the store. A failed attempt has no effect, or none that the next attempt does not
    /// undo.
    @FunctionalInterface
    public interface Attempt<T, X extends Exception> {
        T perform() throws X, InterruptedException;
    }

    /// Whether a failure is not the job's fault: another node, or a later attempt, may succeed.
    public static boolean isLoss(RuntimeException failure) {
        return failure instanceof CheckpointException store && store.kind() == Kind.UNAVAILABLE;
    }

    /// Performs an operation, and repeats it while the store is not available.
    ///
    /// @throws CheckpointException if it fails for another reason, or for too long
    public <T, X extends Exception> T get(Attempt<T, X> attempt) throws X, InterruptedException {
        return get(attempt, () -> false, line -> {});
    }

    /// Performs an operation, and repeats it while the store is not available.
    ///
    /// @param attempt the operation; may be performed several times
    /// @param ends whether the result is no longer needed
    /// @param notes receives a line when the first attempt fails, and when a later one succeeds
    /// @throws CheckpointException if it fails for another reason, or for too long
    public <T, X extends Exception> T get(Attempt<T, X> attempt, BooleanSupplier ends, Consumer<String> notes)
            throws X, InterruptedException {
        Duration waited = Duration.ZERO;
        for (Duration next = pause; ; next = longer(next)) {
            try {
                T result = attempt.perform();
                if (waited.isPositive()) {
                    notes.accept("the store is available again");
                }
                return result;
            } catch (CheckpointException e) {
                if (!isLoss(e) || waited.compareTo(limit) >= 0 || ends.getAsBoolean()) {
                    throw e;
                }
                if (waited.isZero()) {
                    notes.accept("the store is not available, and is tried again"
                            + (equals(ENDLESS) ? "" : " for " + limit.toSeconds() + " s") + ": " + e.getMessage());
                }
            }
            Thread.sleep(next);
            waited = waited.plus(next);
        }
    }

    private static Duration longer(Duration before) {
        Duration twice = before.multipliedBy(2);
        return twice.compareTo(PAUSE_MAX) < 0 ? twice : PAUSE_MAX;
    }
}
