package dev.hypha.stream.internal.files;

/// A partition that knows more about its event time than the events that it has passed on tell.
public interface TimedPartition {
    /// Learns the latest time of the events that it has just passed on.
    default void observe(long time) {}

    /// Learns the latest time that the worker knows for it, and returns the time at which it holds event time back.
    long reach(long known);
}
