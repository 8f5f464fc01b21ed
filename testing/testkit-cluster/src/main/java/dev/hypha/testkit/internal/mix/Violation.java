package dev.hypha.testkit.internal.mix;

/// A case in which an invariant does not hold.
///
/// @param invariant which one
/// @param kind what is wrong, in the same words for similar cases
/// @param evidence the call or node, and what it did
public record Violation(Invariant invariant, String kind, String evidence) {
    /// Describes it in one line.
    public String describe() {
        return invariant + ": " + kind + ": " + evidence;
    }
}
