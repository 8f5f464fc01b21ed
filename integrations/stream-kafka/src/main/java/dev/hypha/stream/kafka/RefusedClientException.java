package dev.hypha.stream.kafka;

import dev.hypha.stream.StreamException;
import java.io.IOException;
import java.time.Duration;

/// The brokers refuse a client's login, or a right. That ends a job only if the client is new, because each client
/// reads its secrets once, and they may have been replaced since.
final class RefusedClientException extends IOException {
    private static final long serialVersionUID = 1;

    /// A client that is refused within this time of its start has had today's secrets.
    private static final Duration NEW_FOR = Duration.ofSeconds(10);

    RefusedClientException(String reasonAndRemedy) {
        super(reasonAndRemedy);
    }

    static boolean isNew(long startedNanos) {
        return System.nanoTime() - startedNanos < NEW_FOR.toNanos();
    }

    StreamException fatal() {
        return KafkaFailures.fatal(String.valueOf(getMessage()));
    }
}
