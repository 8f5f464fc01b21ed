package dev.hypha.alerts.console;

import dev.hypha.alerts.Silence;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The silences that last or have ended lately. Thread-safe.
final class Silences {
    /// An ended silence is kept for so long, so that a console which has missed its end does not bring it back.
    private static final Duration KEPT = Duration.ofDays(7);

    private final Map<String, Silence> all = new ConcurrentHashMap<>();

    /// Adds a silence. An end can only be brought forward, so of two copies the shorter is the later.
    void merge(Silence silence) {
        if (silence.until().plus(KEPT).isAfter(Instant.now())) {
            all.merge(silence.id(), silence, (own, other) -> own.endedAt(other.until()));
        }
    }

    /// The latest first.
    List<Silence> all() {
        all.values().removeIf(it -> it.until().plus(KEPT).isBefore(Instant.now()));
        return all.values().stream()
                .sorted(Comparator.comparing(Silence::since)
                        .thenComparing(Silence::id)
                        .reversed())
                .toList();
    }
}
