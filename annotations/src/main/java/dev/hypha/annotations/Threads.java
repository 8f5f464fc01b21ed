package dev.hypha.annotations;

/// The threads on which the calls of a [DistributedFunction] run.
public enum Threads {
    /// Each call has a new virtual thread, so it sees no `ThreadLocal` value of another call.
    VIRTUAL,
    /// The calls of the function reuse platform threads, for caches in a `ThreadLocal` and for native libraries. No
    /// other function uses these threads, and they end after a minute without a call.
    POOLED
}
