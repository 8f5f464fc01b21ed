package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.BrokenRecord;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/// Converts between the records of Kafka and [BrokenRecord]s.
final class BrokenRecords {
    private BrokenRecords() {}

    static BrokenRecord of(ConsumerRecord<byte[], byte[]> record, String reason) {
        return new BrokenRecord(
                record.topic() + "-" + record.partition() + ", offset " + record.offset(),
                reason,
                text(record.value()),
                text(record.key()),
                Stream.of(record.headers().toArray())
                        .map(header -> new BrokenRecord.Header(header.key(), text(header.value())))
                        .toList());
    }

    /// The record as it was read, with two further headers.
    @SuppressWarnings("NullAway") // Kafka takes null for a missing key or value
    static ProducerRecord<byte[], byte[]> toWrite(String topic, BrokenRecord broken) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, bytes(broken.key()), bytes(broken.value()));
        broken.headers().forEach(header -> record.headers().add(header.name(), bytes(header.value())));
        record.headers()
                .add("hypha.origin", broken.origin().getBytes(UTF_8))
                .add("hypha.reason", broken.reason().getBytes(UTF_8));
        return record;
    }

    private static Optional<String> text(byte @Nullable [] bytes) {
        return Optional.ofNullable(bytes).map(Base64.getEncoder()::encodeToString);
    }

    private static byte @Nullable [] bytes(Optional<String> text) {
        return text.map(Base64.getDecoder()::decode).orElse(null);
    }
}
