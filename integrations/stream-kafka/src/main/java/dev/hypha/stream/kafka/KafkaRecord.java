package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.DataType;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A whole record of a topic. A [KafkaSource] fills it if it is the type of the input's events, and a [KafkaSink]
/// writes all its parts if it is the type of the results.
///
/// ```java
/// in.events("views", KafkaRecord.type(String.class, View.class))
///         .timedBy(record -> record.timestamp().orElseThrow(), Duration.ofSeconds(5));
/// ```
///
/// @param key empty if the record has none
/// @param value empty for a tombstone
/// @param timestamp in whole milliseconds. Without it, a sink writes the current time
/// @param headers in their order; names may repeat
public record KafkaRecord<K, V>(Optional<K> key, Optional<V> value, Optional<Instant> timestamp, List<Header> headers) {
    /// Copies the headers.
    public KafkaRecord {
        Objects.requireNonNull(key, "the key must be an Optional, was null");
        Objects.requireNonNull(value, "the value must be an Optional, was null");
        Objects.requireNonNull(timestamp, "the timestamp must be an Optional, was null");
        headers = List.copyOf(headers);
    }

    /// A header of a record. Two are equal if their names and bytes are.
    ///
    /// @param value empty if the header has only a name
    public record Header(String name, Optional<byte[]> value) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Header header
                    && name.equals(header.name)
                    && Arrays.equals(value.orElse(null), header.value.orElse(null));
        }

        @Override
        public int hashCode() {
            return 31 * name.hashCode() + Arrays.hashCode(value.orElse(null));
        }

        @Override
        public String toString() {
            return name + value.map(bytes -> "=" + new String(bytes, UTF_8)).orElse("");
        }
    }

    /// The type of records with such keys and values. Keys of no interest are best read as `byte[]`.
    public static <K, V> DataType<KafkaRecord<K, V>> type(Class<K> keys, Class<V> values) {
        return DataType.of(KafkaRecord.class, DataType.of(keys), DataType.of(values));
    }

    /// A record with a key and a value.
    public static <K, V> KafkaRecord<K, V> of(K key, V value) {
        return new KafkaRecord<>(Optional.of(key), Optional.of(value), Optional.empty(), List.of());
    }

    /// A record without a value, which deletes its key from a compacted topic.
    public static <K, V> KafkaRecord<K, V> tombstone(K key) {
        return new KafkaRecord<>(Optional.of(key), Optional.empty(), Optional.empty(), List.of());
    }

    /// Whether the record has no value.
    public boolean isTombstone() {
        return value.isEmpty();
    }

    /// The value of the last header with a name, as UTF-8.
    public Optional<String> header(String name) {
        return headers.reversed().stream()
                .filter(header -> header.name.equals(name))
                .findFirst()
                .flatMap(Header::value)
                .map(bytes -> new String(bytes, UTF_8));
    }

    /// This record with a further header, whose value is UTF-8.
    public KafkaRecord<K, V> withHeader(String name, String text) {
        Header added = new Header(name, Optional.of(text.getBytes(UTF_8)));
        return new KafkaRecord<>(
                key,
                value,
                timestamp,
                Stream.concat(headers.stream(), Stream.of(added)).toList());
    }

    /// This record with another timestamp.
    public KafkaRecord<K, V> withTimestamp(Instant time) {
        return new KafkaRecord<>(key, value, Optional.of(time), headers);
    }
}
