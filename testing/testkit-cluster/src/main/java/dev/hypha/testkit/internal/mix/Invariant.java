package dev.hypha.testkit.internal.mix;

/// What must hold for every mix, by `docs/semantics.md`.
public enum Invariant {
    /// Each call gets one outcome, which never changes.
    ONE_OUTCOME,
    /// Arguments arrive as they were at `spawn`, results as they were returned, files and a channel's bytes as they
    /// were written.
    VALUES,
    /// An attempt starts at most once, and there are no more attempts than allowed.
    AT_MOST_ONCE,
    /// A call whose failure denies a run has not started, and never does.
    MAY_HAVE_RUN,
    /// Each failure has a cause. So `close()` and a drain lose no call, and a call waits for a node that returns.
    NO_LOSS,
    /// At rest, a node holds no slots, resources, processors, credit, buffers, memory or entries of tables.
    NOTHING_HELD,
    /// A key runs once while the nodes stay the same.
    KEYS,
    /// A detached call runs, or is logged.
    DETACHED,
    /// After `JoinScope.close`, none of its functions runs unless it is abandoned, and no progress is told.
    SCOPES,
    /// No call waits for a second while a node that may run it has room. Timers and event loops never wait,
    /// and no node spins.
    NO_WAITING,
    /// A cancellation, a deadline and the end of the parent stop a call soon, and the function learns the reason.
    STOPPING,
    /// A checkpoint that was made before the function threw reaches the next attempt.
    CHECKPOINTS,
    /// A node starts no call that its slots, its resources, its taints or its fence forbid.
    ADMISSION,
    /// Higher priorities start first, programs take turns, and the calls of each start as they were spawned.
    ORDER,
    /// Parents count for the limit of their function, and yet hold back neither their descendants nor a barrier.
    TREES,
    /// A child has the deadline of its parent, and nothing of its thread.
    INHERITANCE,
    /// A retry comes no sooner than its policy says, and on another node. A scope starts no more calls than its
    /// rate allows.
    PAUSES,
    /// No thread throws, and no error is logged.
    NO_ERRORS
}
