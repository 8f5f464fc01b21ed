package dev.hypha.jobs.internal;

/// Decides which of several masters leads. A term is a number that grows; decisions of a master with an older term
/// are invalid.
interface Leadership extends AutoCloseable {
    /// Begins a term that is larger than all previous ones.
    ///
    /// @return the term
    long begin();

    /// Whether the term is still the largest one.
    ///
    /// @param term the term
    /// @return false if another master leads
    boolean holds(long term);

    /// Lets another master lead.
    @Override
    default void close() {}
}
