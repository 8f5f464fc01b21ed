package dev.hypha.spi.internal;

/// A handle that tells the listener of its call how long that has run, without its waits in queues.
public interface TimedCall {
    /// The time since the last attempt was allowed to start, which includes the way to its node and back. Only valid
    /// for a call that has a listener, and has run.
    long nanosSinceStart();
}
