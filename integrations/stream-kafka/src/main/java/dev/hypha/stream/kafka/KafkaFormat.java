package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.text.Options;
import java.io.IOException;
import java.util.Optional;

/// How the keys or the values of records are written. The artifacts `stream-avro` and `stream-protobuf` have one each.
///
/// The two methods also check a job at its submission, so they call no server. They throw [IllegalArgumentException] if
/// the type does not fit, with the reason and the remedy.
public interface KafkaFormat {
    /// Creates a reader for one thread.
    ///
    /// @param fields other names of fields, and how times are written
    <V> Reader<V> reader(DataType<V> type, EventFormat fields);

    /// Creates a writer for one thread at a time.
    ///
    /// @param subject the topic's name with `-key` or `-value`, under which registries keep its schemas
    <V> Writer<V> writer(DataType<V> type, String subject);

    /// Reads keys or values. It may block, because no round waits for it.
    @FunctionalInterface
    interface Reader<V> {
        /// Reads one. Exceptions other than these two end the job.
        ///
        /// @throws IllegalArgumentException if the bytes are broken, with the reason
        /// @throws IOException if they cannot be read now; the partition waits, and they are read again
        V read(byte[] bytes) throws IOException;

        /// Reads one whose record names its schema in a header, as Confluent's clients can. It fails as the other
        /// method.
        ///
        /// @param schemaId the value of `__key_schema_id` or `__value_schema_id`
        default V readWithId(byte[] bytes, byte[] schemaId) throws IOException {
            return read(bytes);
        }
    }

    /// Writes keys or values.
    @FunctionalInterface
    interface Writer<V> {
        /// Writes one. Exceptions other than these two end the job.
        ///
        /// @throws IllegalArgumentException if it does not fit, with the reason; the sink refuses the result
        /// @throws IOException if it cannot be written now; the sink tries again
        byte[] write(V value) throws IOException;
    }

    /// Names a format for job files. List the class in
    /// `META-INF/services/dev.hypha.stream.kafka.KafkaFormat$Provider`, on every node.
    interface Provider {
        /// The `type` in `key-format` and `value-format`.
        String name();

        /// Reads the other options there, and opens nothing.
        ///
        /// @param registry that of the source or sink, if it has one
        KafkaFormat create(Options options, Optional<SchemaRegistry> registry);
    }
}
