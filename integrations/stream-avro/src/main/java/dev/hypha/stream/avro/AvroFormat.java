package dev.hypha.stream.avro;

import dev.hypha.stream.avro.internal.AvroCodec;
import dev.hypha.stream.kafka.KafkaFormat;
import dev.hypha.stream.kafka.SchemaRegistry;
import java.util.Optional;
import org.apache.avro.Schema;

/// Avro's binary encoding as a [KafkaFormat]. Events and results stay Java records, whose fields are matched by name
/// as for JSON. No class that a schema names is ever loaded.
///
/// ```java
/// KafkaSource.of(kafka, "views").valueFormat(AvroFormat.in(SchemaRegistry.at("https://schemas.example.com")));
/// ```
public final class AvroFormat {
    private AvroFormat() {}

    /// Avro with the id of its schema in a registry. A source reads each record with the schema that it names; a sink
    /// writes the newest schema that its subject has when the sink opens.
    public static KafkaFormat in(SchemaRegistry registry) {
        return new AvroCodec(Optional.of(registry), Optional.empty());
    }

    /// As [#in(SchemaRegistry)], with a schema of the job. A source converts records to it by Avro's rules, with its
    /// defaults and aliases; a sink writes it, and registers it if its subject lacks it.
    public static KafkaFormat in(SchemaRegistry registry, Schema schema) {
        return new AvroCodec(Optional.of(registry), Optional.of(() -> schema));
    }

    /// Avro without an id. All records must have exactly this schema.
    public static KafkaFormat of(Schema schema) {
        return new AvroCodec(Optional.empty(), Optional.of(() -> schema));
    }
}
