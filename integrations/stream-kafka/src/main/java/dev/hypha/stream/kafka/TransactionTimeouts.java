package dev.hypha.stream.kafka;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Gives a lane twice the time after the broker has aborted its transaction for being slow. The results of a
/// checkpoint cannot be divided, so with the same timeout they would be aborted for ever. Thread-safe.
final class TransactionTimeouts {
    /// Brokers allow 15 minutes by default.
    private static final Duration MAX = Duration.ofMinutes(15);

    private final Duration usual;
    private final Map<String, Duration> longer = new ConcurrentHashMap<>();

    TransactionTimeouts(Duration usual) {
        this.usual = usual;
    }

    Duration usual() {
        return usual;
    }

    /// The timeout for the next producer of a lane, if the usual one has been too short.
    Optional<Duration> longer(String lane) {
        return Optional.ofNullable(longer.get(lane));
    }

    /// Notes an abort. One that comes before the timeout has another cause, such as a second producer.
    void aborted(String lane, Duration after) {
        Duration timeout = longer(lane).orElse(usual);
        if (after.compareTo(timeout) >= 0) {
            longer.put(lane, Collections.min(List.of(MAX, timeout.multipliedBy(2))));
        }
    }

    void reset(String lane) {
        longer.remove(lane);
    }
}
