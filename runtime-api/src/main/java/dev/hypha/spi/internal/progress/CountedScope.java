package dev.hypha.spi.internal.progress;

/// A scope that takes its total from the program's progress line.
public interface CountedScope {
    /// Says how many calls there will be, or 0 if that is not known.
    void expect(long total);
}
