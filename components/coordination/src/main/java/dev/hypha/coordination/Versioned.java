package dev.hypha.coordination;

/// The value of a register.
///
/// @param <V> the type of the value
/// @param value the value
/// @param revision the number of the write that stored it; later writes of the space have larger ones
public record Versioned<V>(V value, long revision) {

    /// The condition for a compare-and-set.
    ///
    /// @return holds until the register is written again
    public Condition unchanged() {
        return new Condition.Unchanged(revision);
    }
}
