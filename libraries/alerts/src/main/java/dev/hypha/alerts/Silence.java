package dev.hypha.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Keeps alerts from being sent for a time. They are still raised and listed.
///
/// An alert is silent if each of its current symptoms matches all that is set here. In a pattern, `*` stands for any
/// text.
///
/// @param id its identity
/// @param author the user who made it
/// @param comment why
/// @param since when it was made
/// @param until when it ends, or has ended
/// @param alert the id of the only alert that it is for
/// @param node a pattern of nodes
/// @param function a pattern of functions, with or without their packages
/// @param rule a pattern of rules
public record Silence(
        String id,
        String author,
        String comment,
        Instant since,
        Instant until,
        Optional<String> alert,
        Optional<String> node,
        Optional<String> function,
        Optional<String> rule) {

    /// The longest silence.
    public static final Duration LENGTH_MAX = Duration.ofDays(30);

    /// Returns this silence with an end that is not later than a moment.
    ///
    /// @param end the moment
    /// @return the silence
    public Silence endedAt(Instant end) {
        return end.isBefore(until) ? new Silence(id, author, comment, since, end, alert, node, function, rule) : this;
    }
}
