package dev.hypha.core.internal.bridge;

/// Tells services which thread of the program waits for them to leave, if another one does that for it.
public final class ClosingThread {
    private static final ScopedValue<Thread> WAITING = ScopedValue.newInstance();

    private ClosingThread() {}

    /// Returns an action that does its work on behalf of the current thread.
    public static Runnable onBehalf(Runnable closing) {
        Thread waiting = Thread.currentThread();
        return () -> ScopedValue.where(WAITING, waiting).run(closing);
    }

    /// The thread that waits, or else the current one.
    public static Thread current() {
        return WAITING.orElse(Thread.currentThread());
    }
}
