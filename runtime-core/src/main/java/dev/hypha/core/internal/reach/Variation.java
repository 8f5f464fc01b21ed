package dev.hypha.core.internal.reach;

/// What code shows about whether equal calls of it have different results.
public enum Variation {
    /// It neither draws random numbers nor reads the clock.
    NONE,
    /// It reads the clock, makes random ids, or uses a library that can draw random numbers. Often that is for a log.
    POSSIBLE,
    /// The program's own code draws random numbers.
    LIKELY;

    Variation orStronger(Variation other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
