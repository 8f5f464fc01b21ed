package dev.hypha.stream.kafka;

import dev.hypha.stream.Broken;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.Emitter;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Turns records into the events of an input: their values, or whole [KafkaRecord]s. Not thread safe.
final class RecordDecoder<T> {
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

    /// Reads a record, and returns what the worker is to do with it.
    ///
    /// @throws IOException if it cannot be read now
    Consumer<Emitter<T>> decode(ConsumerRecord<byte[], byte[]> record) throws IOException {
        if (skipsTombstones && record.value() == null) {
            return _ -> {};
        }
        try {
            @SuppressWarnings("unchecked") // the readers are those of T or of its parts
            T event = (T) (keys.isPresent() ? whole(record, keys.get()) : value(record));
            return out -> out.emit(event);
        } catch (IllegalArgumentException e) {
            Broken broken = Broken.of(
                    record.topic() + "-" + record.partition() + ", offset " + record.offset(),
                    String.valueOf(e.getMessage()),
                    Objects.requireNonNullElse(record.value(), new byte[0]));
            return out -> out.broken(broken);
        }
    }

    private Object value(ConsumerRecord<byte[], byte[]> record) throws IOException {
        if (record.value() == null) {
            throw new IllegalArgumentException(
                    "it has no value (set skip-tombstones to ignore such records, or read them as KafkaRecord)");
        }
        return values.read(record.value());
    }

    private KafkaRecord<?, ?> whole(ConsumerRecord<byte[], byte[]> record, KafkaFormat.Reader<?> keyReader)
            throws IOException {
        Optional<?> key;
        try {
            key = record.key() == null ? Optional.empty() : Optional.of(keyReader.read(record.key()));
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
