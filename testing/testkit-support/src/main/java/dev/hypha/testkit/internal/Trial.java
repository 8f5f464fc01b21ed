package dev.hypha.testkit.internal;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;

/// The size of scenarios, and their limits. Builds run short forms, and judge no time. `./hypha trial` runs the full
/// ones, and classes with the tag `timed` alone on the machine.
public final class Trial {
    /// The system property that is `true` for the full forms.
    public static final String PROPERTY = "hypha.trial";

    /// Whether the full forms run.
    public static final boolean FULL = Boolean.getBoolean(PROPERTY);

    /// The value of `--seed`.
    public static final long SEED = Long.getLong("hypha.test.seed", 1);

    private Trial() {}

    /// Chooses the size of the form that runs.
    public static int size(int brief, int full) {
        return FULL ? full : brief;
    }

    /// Prints a figure of a full form, and fails if it is above its limit.
    public static void limit(String what, double measured, double limit) {
        if (!keepsLimit(what, measured, limit)) {
            throw new AssertionError(what + ": " + measured + ", but the limit is " + limit);
        }
    }

    /// The same for a time.
    public static void limit(String what, Duration took, Duration limit) {
        limit(what + ", in seconds", took.toNanos() / 1e9, limit.toNanos() / 1e9);
    }

    /// Like `limit`, for a scenario that must go on and fails later.
    public static boolean keepsLimit(String what, double measured, double limit) {
        if (FULL) {
            System.out.printf(Locale.ROOT, "trial: %s: %.2f (limit %.2f)%n", what, measured, limit);
        }
        return !FULL || measured <= limit;
    }

    /// The seconds since a value of `System.nanoTime()`.
    public static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /// Runs an action, and limits its time.
    public static <T> T within(int seconds, String what, Callable<T> action) throws Exception {
        long begun = System.nanoTime();
        T result = action.call();
        limit("seconds until " + what, secondsSince(begun), seconds);
        return result;
    }
}
