package dev.hypha.stream.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import dev.hypha.stream.kafka.KafkaFormat;
import dev.hypha.stream.kafka.SchemaRegistry;
import dev.hypha.stream.protobuf.internal.ProtobufCodec;
import java.util.Optional;

/// One type of Protobuf's messages as a [KafkaFormat]. Events and results stay Java records, whose fields are matched
/// by name as for JSON. No class that a message names is ever loaded.
///
/// ```java
/// KafkaSource.of(kafka, "views").valueFormat(ProtobufFormat.of(ViewMessage.getDescriptor()));
/// ```
public final class ProtobufFormat {
    private ProtobufFormat() {}

    /// Messages without a registry. A source also reads those that begin with the id of a schema, if they name the
    /// position that the type has in its own `.proto` file.
    public static KafkaFormat of(Descriptor message) {
        return new ProtobufCodec(Optional.empty(), () -> message);
    }

    /// Messages with the id of their schema in a registry. A source asks it whether they are of this type; a sink
    /// writes the id of the newest schema that its subject has when the sink opens.
    public static KafkaFormat in(SchemaRegistry registry, Descriptor message) {
        return new ProtobufCodec(Optional.of(registry), () -> message);
    }
}
