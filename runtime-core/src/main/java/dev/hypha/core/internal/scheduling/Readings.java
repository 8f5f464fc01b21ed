package dev.hypha.core.internal.scheduling;

/// What a node measures of its JVM and its machine, for the [ConcurrencyLimit]s.
public interface Readings {
    /// The bytes of the heap.
    ///
    /// @param live those outside the area for new objects; it may be late, and include garbage
    /// @param used all that are not free
    record HeapBytes(long live, long used, long max) {}

    /// The state of the programs for which the calls of a function wait.
    enum Programs {
        /// They wait for no program.
        NONE,
        HAVE_ROOM,
        USE_ALL_PROCESSORS,
        /// More are runnable than the node has processors, so they evict each other from its caches.
        EXCEED_PROCESSORS,
        USE_ALL_MEMORY
    }

    /// What the running calls of a function are blocked on.
    enum Blocker {
        /// All are parked on the same object, such as a latch, and none works for the others.
        SHARED,
        /// One computes, or waits for the network or a program, so they need no other call to go on.
        OUTSIDE,
        /// Monitors, futures or timers, which may be either.
        UNKNOWN;

        boolean meansMeeting(boolean isOverdue) {
            return this == SHARED || (this == UNKNOWN && isOverdue);
        }
    }

    HeapBytes heap();

    /// The same as [HeapBytes#used], but cheap enough for the first call of a function.
    long usedHeap();

    /// Whether one of the function's own calls has just been loading classes.
    boolean loadsClasses(FunctionProfile function);

    /// Whether the JVM has just been loading many classes, as for the first call to another node.
    boolean isCold();

    /// Whether virtual threads wait for a carrier. Samples do not show that if each call computes only for a moment.
    boolean lacksCarriers();

    Programs programsOf(FunctionProfile function);

    Blocker blockerOf(FunctionProfile function);
}
