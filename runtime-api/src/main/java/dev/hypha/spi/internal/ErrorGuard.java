package dev.hypha.spi.internal;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Keeps a node's own work going after an `Error`. When a function fills the heap, any thread can get the
/// `OutOfMemoryError`, and a moment later the memory is free again.
///
/// If errors do not stop, the node cannot go on, and the handler of [#whenFatal] is called.
public final class ErrorGuard {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LOG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /// Errors belong to one series if they are less than this apart. A JVM with a full heap is slow.
    static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(5);
    /// The length of a series that is fatal.
    static final long FATAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static volatile BiConsumer<String, Throwable> fatal = (_, _) -> {};
    private static volatile Optional<String> unusableClass = Optional.empty();

    private final String work;
    private boolean failedBefore;
    private long firstNanos;
    private long lastNanos;
    private long loggedNanos;

    /// Creates the guard of work that one thread repeats.
    ///
    /// @param work its name in messages, such as `the membership`
    public ErrorGuard(String work) {
        this.work = work;
    }

    /// Sets what happens in this JVM when work fails for good. By default it is tried again for ever, because a node
    /// inside a program must not end that program's process.
    ///
    /// @param handler receives the name of the work and its last error; it may run without free memory
    public static void whenFatal(BiConsumer<String, Throwable> handler) {
        fatal = handler;
    }

    /// Wraps the loop of a thread, so that it begins again if it throws anything.
    ///
    /// @param work its name in messages
    /// @param loop ends the thread by returning
    /// @return the body of the thread
    public static Runnable restarting(String work, Runnable loop) {
        ErrorGuard guard = new ErrorGuard(work);
        return () -> {
            while (true) {
                try {
                    loop.run();
                    return;
                } catch (Throwable e) {
                    guard.failed(e);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        };
    }

    /// Repeats a step for which there was no memory, until it succeeds.
    ///
    /// @param step must be safe to repeat
    public static void untilMemory(Runnable step) {
        @Nullable ErrorGuard guard = null;
        while (true) {
            try {
                step.run();
                return;
            } catch (OutOfMemoryError e) {
                LockSupport.parkNanos(PAUSE_NANOS);
                try {
                    guard = guard == null ? new ErrorGuard("a step of the node") : guard;
                    guard.failed(e);
                } catch (OutOfMemoryError again) {
                    // there is not even memory for the guard yet
                }
            }
        }
    }

    /// Logs a failure of the work, at most every ten seconds. Never throws.
    ///
    /// @param thrown what the work has thrown
    public void failed(Throwable thrown) {
        long now = System.nanoTime();
        boolean isDue = !failedBefore || now - loggedNanos >= LOG_PAUSE_NANOS;
        try {
            if (isRuntimeClosed(thrown)) {
                return;
            }
            checkUsable(work, thrown);
            if (isFatal(thrown, now)) {
                fatal.accept(work, thrown);
            }
            BugRecord.caught(work, thrown);
            if (isDue) {
                loggedNanos = now;
                NodeLog.of(ErrorGuard.class).error("{} has failed, and goes on", work, thrown);
            }
        } catch (Throwable unloggable) {
            loggedNanos = now - LOG_PAUSE_NANOS; // the next failure tries again
        }
    }

    /// Gives up at once if a node's own work needs one of the [UnusableClasses]. Such work fails for good, though
    /// perhaps too rarely to form a series.
    ///
    /// @param work its name in messages
    /// @param thrown what it has thrown
    public static void checkUsable(String work, Throwable thrown) {
        Optional<String> found = UnusableClasses.in(thrown);
        if (found.isPresent()) {
            unusableClass = found;
            fatal.accept(work, thrown);
        }
    }

    /// The class that [#checkUsable] has found in this JVM, if any.
    public static Optional<String> unusableClass() {
        return unusableClass;
    }

    /// Whether a runtime has refused a call because its node drains or is closed. That is no failure of background
    /// work: a node refuses its calls from the start of the drain, and stops the work only at the end.
    public static boolean isRuntimeClosed(Throwable thrown) {
        return thrown.getCause() instanceof RuntimeClosed;
    }

    /// Records a failure, and returns whether errors have come for too long.
    boolean isFatal(Throwable thrown, long nowNanos) {
        if (!failedBefore || !(thrown instanceof Error) || nowNanos - lastNanos > GAP_NANOS) {
            firstNanos = nowNanos;
        }
        failedBefore = true;
        lastNanos = nowNanos;
        return nowNanos - firstNanos >= FATAL_NANOS;
    }
}
