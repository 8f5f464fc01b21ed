package dev.hypha.core.internal.bridge;

/// The `TaskContext` of a call on a node, for code that must do I/O after a stop. An interrupt closes the socket on
/// which a virtual thread waits.
public interface InterruptibleCall {
    /// Clears the interrupt of this thread. A function can see a stop before its interrupt, so the call's own
    /// thread first waits until the node has sent it. The call must be asked to stop, or be past its deadline.
    ///
    /// @return whether the thread was interrupted
    boolean takeInterrupt();
}
