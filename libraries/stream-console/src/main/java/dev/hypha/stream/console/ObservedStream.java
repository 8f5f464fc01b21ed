package dev.hypha.stream.console;

import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Finding.Severity;
import dev.hypha.stream.StreamStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/// The latest status of a stream, and what the console concludes from earlier ones.
///
/// @param moved when its state or its number of rounds last changed
/// @param recovered when it last replaced its workers or its driver while it ran
record ObservedStream(StreamStatus status, Instant moved, Optional<Instant> recovered) {
    private static final Duration STANDSTILL = Duration.ofSeconds(30);
    private static final Duration RECENT = Duration.ofMinutes(5);

    /// A stream is meant to run always, so its failure is still reported the next morning.
    private static final Duration FAILURE_SHOWN = Duration.ofDays(1);

    static ObservedStream first(StreamStatus status, Instant now) {
        return new ObservedStream(status, now, Optional.empty());
    }

    /// A stream that had failed before the console saw it. The last line of its log tells when.
    static ObservedStream foundFailed(StreamStatus status, List<String> log, Instant now) {
        try {
            return first(
                    status, log.isEmpty() ? now : Instant.parse(log.getLast().split(" ", 2)[0]));
        } catch (DateTimeParseException e) {
            return first(status, now);
        }
    }

    ObservedStream then(StreamStatus next, Instant now) {
        boolean hasMoved = next.state() != status.state()
                || next.progress().rounds() != status.progress().rounds();
        boolean hasRecovered = status.state() == StreamStatus.State.RUNNING
                && (next.attempt() > status.attempt()
                        || next.progress().recoveries() > status.progress().recoveries());
        return new ObservedStream(next, hasMoved ? now : moved, hasRecovered ? Optional.of(now) : recovered);
    }

    /// The address of a stream's screen.
    static String link(String id) {
        return "jobs/streams/" + id;
    }

    Optional<Finding> finding(Instant now) {
        Duration still = Duration.between(moved, now);
        return switch (status.state()) {
            case DONE, CANCELLED -> Optional.empty();
            case FAILED ->
                finding(Severity.FAILING, "has failed", status.failure().orElse("See its log."))
                        .filter(_ -> still.compareTo(FAILURE_SHOWN) < 0);
            case PAUSED -> finding(Severity.UNUSUAL, "is paused", "It reads nothing until it is resumed.");
            case RUNNING, CANCELLING ->
                still.compareTo(STANDSTILL) > 0
                        ? finding(
                                Severity.SLOW,
                                "does not move",
                                "It has reported no progress for " + Finding.text(still) + ". "
                                        + status.explanation().stream()
                                                .findFirst()
                                                .orElse(""))
                        : recovered
                                .map(at -> Duration.between(at, now))
                                .filter(age -> age.compareTo(RECENT) < 0)
                                .flatMap(age -> finding(
                                        Severity.UNUSUAL,
                                        "has replaced its workers",
                                        "That was " + Finding.text(age) + " ago; its log has the reason."));
        };
    }

    private Optional<Finding> finding(Severity severity, String what, String reason) {
        return Optional.of(new Finding(severity, "The job " + status.name() + " " + what, reason, link(status.id())));
    }
}
