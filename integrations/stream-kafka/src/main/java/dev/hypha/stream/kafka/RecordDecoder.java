package dev.hypha.stream.kafka;

import dev.hypha.stream.BrokenRecord;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.Emitter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// Turns records into the events of an input: their values, or whole [KafkaRecord]s. Not thread safe.
final class RecordDecoder<T> {
    /// The headers in which Confluent's clients can name the schemas.
    static final String KEY_HEADER = "__key_schema_id";

    static final String VALUE_HEADER = "__value_schema_id";

    private final KafkaFormat.Reader<?> values;

    /// Empty unless the events are whole records.
    private final Optional<KafkaFormat.Reader<?>> keys;

    private final boolean skipsTombstones;

    RecordDecoder(KafkaSource<T> source, DataType<T> type) {
        skipsTombstones = source.decoding.skipsTombstones();
        Formats formats = source.decoding.formats();
        if (type.raw() == KafkaRecord.class) {
            Formats.Parts parts = Formats.Parts.of(type);
            keys = Optional.of(formats.keys().reader(parts.key(), EventFormat.DEFAULT));
            values = formats.values().reader(parts.value(), source.decoding.fields());
        } else {
            keys = Optional.empty();
            values = formats.values().reader(type, source.decoding.fields());
        }
    }

    /// Marks a record that gives no event, as an event may itself be a [BrokenRecord].
    private record Refused(BrokenRecord why) {}

    /// Reads a record, and adds what [#emit] is to pass on.
    ///
    /// @throws IOException if it cannot be read now
    void decode(ConsumerRecord<byte[], byte[]> record, List<Object> decoded) throws IOException {
        if (skipsTombstones && record.value() == null) {
            return;
        }
        try {
            decoded.add(keys.isPresent() ? whole(record, keys.get()) : value(record));

        } catch (IllegalArgumentException e) {
            decoded.add(new Refused(BrokenRecords.of(record, String.valueOf(e.getMessage()))));
        }
    }

    /// Passes on decoded records. Any thread may call it.
    @SuppressWarnings("unchecked") // the readers are those of T or of its parts
    static <T> void emit(List<Object> decoded, Emitter<T> out) {
        for (Object each : decoded) {
            if (each instanceof Refused(BrokenRecord why)) {
                out.brokenRecord(why);
            } else {
                out.emit((T) each);
            }
        }
    }

    private Object value(ConsumerRecord<byte[], byte[]> record) throws IOException {
        if (record.value() == null) {
            throw new IllegalArgumentException(
                    "it has no value (set skip-tombstones to ignore such records, or read them as KafkaRecord)");
        }
        return read(values, record.value(), record.headers().lastHeader(VALUE_HEADER));
    }

    private static Object read(KafkaFormat.Reader<?> reader, byte[] bytes, @Nullable Header schemaId)
            throws IOException {
        return schemaId == null || schemaId.value() == null
                ? reader.read(bytes)
                : reader.readWithId(bytes, schemaId.value());
    }

    private KafkaRecord<?, ?> whole(ConsumerRecord<byte[], byte[]> record, KafkaFormat.Reader<?> keyReader)
            throws IOException {
        Optional<?> key;
        try {
            key = record.key() == null
                    ? Optional.empty()
                    : Optional.of(read(keyReader, record.key(), record.headers().lastHeader(KEY_HEADER)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("its key does not fit: " + e.getMessage(), e);
        }
        return new KafkaRecord<>(
                key,
                record.value() == null ? Optional.empty() : Optional.of(value(record)),
                record.timestamp() < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(record.timestamp())),
                Stream.of(record.headers().toArray())
                        .map(header -> new KafkaRecord.Header(header.key(), Optional.ofNullable(header.value())))
                        .toList());
    }
}
