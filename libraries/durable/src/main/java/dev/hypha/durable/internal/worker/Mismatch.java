package dev.hypha.durable.internal.worker;

/// How a replay differs from its history, so that going on may lose or double work. It names no value, which operators
/// may not see.
///
/// @param remedy for changed code
/// @param showsOtherCode whether it is far more likely with other code than with a clock or a random number
record Mismatch(String difference, String remedy, boolean showsOtherCode) {
    Mismatch(String difference, String remedy) {
        this(difference, remedy, false);
    }

    /// Why the workflow is blocked.
    String reason() {
        return difference + ". " + remedy;
    }
}
