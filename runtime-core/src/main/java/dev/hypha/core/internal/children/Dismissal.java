package dev.hypha.core.internal.children;

/// Why a child leaves its pool.
public enum Dismissal {
    /// Nobody has borrowed it for long.
    IDLE,
    /// Another kind needs its memory.
    DISPLACED,
    /// Its borrower wants a fresh one in its place.
    WORN,
    /// Its kind or its pool is closed.
    CLOSED,
    /// It has died, or may still be at work. It is killed without being asked to end.
    BROKEN
}
