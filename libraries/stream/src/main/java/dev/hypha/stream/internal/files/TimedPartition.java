package dev.hypha.stream.internal.files;

/// A partition that keeps its own event time, because it stands for objects of which some events were read before.
public interface TimedPartition {
    /// Learns the latest time that the worker knows for it, and returns the time at which it holds event time back.
    long reach(long known);
}
