package dev.hypha.spi.internal;

/// Marks a thread on which all calls of a node depend, such as an event loop. The program's code must not block it.
public interface NodeThread {
    /// Whether the current thread is one.
    ///
    /// @return true if it must not wait
    static boolean isCurrent() {
        return Thread.currentThread() instanceof NodeThread;
    }
}
