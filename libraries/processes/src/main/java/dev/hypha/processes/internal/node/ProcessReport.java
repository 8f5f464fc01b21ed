package dev.hypha.processes.internal.node;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a node tells operators about the child JVMs of its functions.
///
/// @param budgetBytes for the limits of all children together
/// @param endedByReason since the node has started
/// @param lastEnded the latest first
public record ProcessReport(
        long budgetBytes, List<ChildStatus> children, Map<String, Long> endedByReason, List<ChildEnd> lastEnded) {
    /// One child, now or at its end.
    ///
    /// @param unit with its version; empty for the class path
    /// @param state `starting`, `busy`, `idle` or `ended`
    /// @param task the id of the call that it runs, or in which it has ended
    public record ChildStatus(
            long pid,
            String className,
            String unit,
            String state,
            Optional<String> task,
            int calls,
            long residentBytes,
            long limitBytes,
            Instant started) {}

    /// When and why a child has ended.
    ///
    /// @param fault false for routine, such as an idle child
    public record ChildEnd(ChildStatus child, Instant at, String reason, boolean fault, String detail) {}
}
