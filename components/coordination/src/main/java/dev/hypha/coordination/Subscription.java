package dev.hypha.coordination;

/// A watch, a subscriber or a candidacy. It lasts until it is closed, or its runtime is.
@FunctionalInterface
public interface Subscription extends AutoCloseable {
    /// Ends it, and interrupts a listener that is running. Does not wait for that listener.
    @Override
    void close();
}
