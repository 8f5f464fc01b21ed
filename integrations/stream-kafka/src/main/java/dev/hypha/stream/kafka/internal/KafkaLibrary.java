package dev.hypha.stream.kafka.internal;

import dev.hypha.spi.internal.Library;
import java.util.List;

/// Keeps the routine messages of Kafka's clients out of the log.
public final class KafkaLibrary implements Library {
    /// For [java.util.ServiceLoader].
    public KafkaLibrary() {}

    @Override
    public String section() {
        return "stream-kafka";
    }

    /// The clients log their whole configuration, and each attempt to connect.
    @Override
    public List<String> quietLoggers() {
        return List.of("org.apache.kafka");
    }
}
