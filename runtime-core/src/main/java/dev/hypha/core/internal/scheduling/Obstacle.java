package dev.hypha.core.internal.scheduling;

/// The first condition of its start that a waiting call does not meet. The [CallQueue] checks them in this order.
public enum Obstacle {
    /// Something outside the queue is not ready for the call, such as the node's application.
    NOT_READY,
    /// Its [files][FileWait].
    FILES,
    /// Its caller has not yet answered the request for its consent.
    CONSENT,
    /// A named resource, its memory, or a place within `maxPerNode`.
    RESOURCES,
    /// The [ConcurrencyLimit] of its function.
    FUNCTION_LIMIT,
    PROCESSOR,
    SLOT,
    /// A child process that is ready for it.
    CHILD;

    /// Whether callers take the node for full, and place such calls elsewhere. Otherwise it is only busy.
    public boolean meansFull() {
        return this == NOT_READY || this == RESOURCES || this == SLOT;
    }

    public boolean meansBusy() {
        return this == FILES || this == FUNCTION_LIMIT || this == PROCESSOR || this == CHILD;
    }
}
