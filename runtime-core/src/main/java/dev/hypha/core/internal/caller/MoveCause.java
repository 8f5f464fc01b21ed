package dev.hypha.core.internal.caller;

/// Why a call that has not begun would leave its node. This is the one rule of which calls may.
public enum MoveCause {
    /// Its node lacks a processor, or has reached the limit of its function.
    BUSY_NODE,
    /// Its node lacks a slot or a resource.
    FULL_NODE,
    /// The connection needs seconds for the calls before it.
    SLOW_CONNECTION,
    /// The connection is interrupted, and its node counts as absent.
    ABSENT_NODE;

    /// What ties a call to its node.
    public enum Tie {
        /// It was sent again to a node that may have run it.
        RESENT,
        /// It is kept apart from other calls that may end their JVM.
        SUSPECT,
        /// Its node may remember something for its idempotency key or its affinity, which is worth the wait.
        REMEMBERED,
        /// Its placement allows only that node.
        NAMED_NODE,
        /// Its files are travelling, or have done so too often.
        FILES,
        /// With its strategy, the program has decided how many calls each node gets.
        DISTRIBUTED_BY_PROGRAM,
        /// The program prefers some nodes to others.
        PREFERENCES;

        public boolean holdsAgainst(MoveCause cause) {
            return switch (this) {
                case RESENT -> true;
                case SUSPECT, REMEMBERED, NAMED_NODE -> cause != ABSENT_NODE;
                case FILES -> cause == BUSY_NODE || cause == FULL_NODE;
                case DISTRIBUTED_BY_PROGRAM -> cause == BUSY_NODE || cause == SLOW_CONNECTION;
                case PREFERENCES -> cause == SLOW_CONNECTION;
            };
        }
    }
}
