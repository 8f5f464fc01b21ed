package dev.hypha.core.internal.scheduling;

/// Why a [ConcurrencyLimit] is not higher. The names are values of a metric, and so never change.
public enum LimitReason {
    GROWS,
    PROCESSORS,
    PROGRAMS,
    PROGRAM_MEMORY,
    HEAP,
    FULL_HEAP,
    QUEUES_ELSEWHERE;

    /// Whether it rests on an estimate that can be wrong, and leave the machine idle.
    boolean isGuess() {
        return this == HEAP || this == QUEUES_ELSEWHERE || this == PROGRAM_MEMORY;
    }

    String describe(HeapShare heap, CallTimes times) {
        return switch (this) {
            case GROWS, PROCESSORS -> "the node starts more while that pays";
            case PROGRAMS -> "their programs use all processors";
            case PROGRAM_MEMORY -> "the machine has no memory for more of their programs";
            case HEAP -> heap.describe();
            case FULL_HEAP -> "the heap was full (HYP-RUN-015)";
            case QUEUES_ELSEWHERE -> times.describe();
        };
    }
}
