package dev.hypha.stream.kafka;

import dev.hypha.stream.BrokenRecord;
import dev.hypha.stream.DataType;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/// Turns the results of an output into records. Not thread safe.
@FunctionalInterface
interface RecordEncoder<T> {
    /// Creates the record of a result.
    ///
    /// @throws IllegalArgumentException if it does not fit a format
    /// @throws IOException if the result cannot be written now
    ProducerRecord<byte[], byte[]> encode(T result) throws IOException;

    /// The encoder for the results of a type.
    ///
    /// @throws IllegalArgumentException if the results do not fit the key or the formats
    static <T> RecordEncoder<T> of(String topic, DataType<T> type, Formats formats, Optional<KeyField> key) {
        if (type.raw() == KafkaRecord.class) {
            if (key.isPresent()) {
                throw new IllegalArgumentException("each KafkaRecord has its own key, so remove the key '"
                        + key.get().name() + "'");
            }
            return ofWholeRecords(topic, Formats.Parts.of(type), formats);
        } else if (type.raw() == BrokenRecord.class) {
            if (key.isPresent() || !formats.equals(Formats.PLAIN)) {
                throw new IllegalArgumentException(
                        "a BrokenRecord is written as it was read, so remove the sink's key and formats");
            }
            return result -> BrokenRecords.toWrite(topic, (BrokenRecord) result);
        } else if (formats.keys() != PlainFormat.KEYS) {
            throw new IllegalArgumentException(
                    "a key-format needs results of the type KafkaRecord, was " + type + "; map them to that");
        }
        key.ifPresent(field -> field.check(type));
        KafkaFormat.Writer<T> values = formats.values().writer(type, topic + "-value");
        KafkaFormat.Writer<T> json = PlainFormat.VALUES.writer(type, topic + "-value");
        return result -> {
            byte[] value = values.write(result);
            byte[] keyBytes = key.isEmpty()
                    ? null
                    : key.get().of(formats.values() == PlainFormat.VALUES ? value : json.write(result));
            return keyBytes == null ? new ProducerRecord<>(topic, value) : new ProducerRecord<>(topic, keyBytes, value);
        };
    }

    @SuppressWarnings("NullAway") // Kafka takes null for a missing key or value
    private static <T> RecordEncoder<T> ofWholeRecords(String topic, Formats.Parts parts, Formats formats) {
        KafkaFormat.Writer<Object> keys = formats.keys().writer(parts.key(), topic + "-key");
        KafkaFormat.Writer<Object> values = formats.values().writer(parts.value(), topic + "-value");
        return result -> {
            KafkaRecord<?, ?> record = (KafkaRecord<?, ?>) result;
            byte[] key = record.key().isPresent() ? keys.write(record.key().get()) : null;
            byte[] value =
                    record.value().isPresent() ? values.write(record.value().get()) : null;
            return new ProducerRecord<>(
                    topic,
                    null,
                    record.timestamp().map(Instant::toEpochMilli).orElse(null),
                    key,
                    value,
                    record.headers().stream()
                            .filter(header ->
                                    !(header.name().equals(RecordDecoder.KEY_HEADER) && hasOwnId(formats.keys(), key)))
                            .filter(header -> !(header.name().equals(RecordDecoder.VALUE_HEADER)
                                    && hasOwnId(formats.values(), value)))
                            .<Header>map(header -> new RecordHeader(
                                    header.name(), header.value().orElse(null)))
                            .toList());
        };
    }

    /// Consumers would prefer the id in a header that the record has kept from its source.
    private static boolean hasOwnId(KafkaFormat format, byte @Nullable [] written) {
        return !(format instanceof PlainFormat) && written != null && written.length > Integer.BYTES && written[0] == 0;
    }
}
