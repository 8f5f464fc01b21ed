package dev.hypha.stream.protobuf.internal;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.kafka.KafkaFormat;
import dev.hypha.stream.kafka.SchemaRegistry;
import dev.hypha.stream.kafka.internal.EventPart;
import dev.hypha.stream.kafka.internal.Framing;
import dev.hypha.stream.kafka.internal.ResultPart;
import dev.hypha.stream.kafka.internal.SchemaCache;
import dev.hypha.stream.kafka.internal.SchemaId;
import dev.hypha.stream.kafka.internal.Schemas;
import dev.hypha.stream.spi.EventJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads and writes one type of messages, and what a registry's clients put before them.
public record ProtobufCodec(Optional<SchemaRegistry> registry, Supplier<Descriptor> message) implements KafkaFormat {
    private Optional<Schemas> schemas() {
        return registry.map(each -> new Schemas(each, "PROTOBUF", "?format=serialized"));
    }

    @Override
    public <V> Reader<V> reader(DataType<V> type, EventFormat fields) {
        EventJson<V> events = new EventJson<>(type, fields);
        Descriptor descriptor = message.get();
        EventPart part = EventPart.of(type, fields);
        Optional<MessageIndexes> own = Optional.of(MessageIndexes.of(descriptor));
        Optional<SchemaCache<Optional<MessageIndexes>>> positions = schemas()
                .map(schemas -> new SchemaCache<>(
                        id -> MessageIndexes.in(schemas.withId(id).text(), descriptor)));
        return bytes -> {
            CodedInputStream in = CodedInputStream.newInstance(bytes);
            try {
                // No message begins with a zero, because no field has that number.
                if (Framing.isPresent(bytes)) {
                    SchemaId id = Framing.id(bytes);
                    in.skipRawBytes(Framing.BYTES);
                    MessageIndexes named = MessageIndexes.read(in);
                    // Protobuf would read most messages of another type without a failure.
                    if (!Optional.of(named)
                            .equals(positions.isPresent() ? positions.get().get(id) : own)) {
                        throw new IllegalArgumentException("it is the type " + named.indexes() + " of the schema " + id
                                + ", and not " + descriptor.getFullName());
                    }
                }
                DynamicMessage read = DynamicMessage.parseFrom(descriptor, in);
                in.checkLastTagWas(0);
                byte[] json = MessageToJson.convert(read, part);
                return events.read(json, 0, json.length);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalArgumentException(
                        "it is not Protobuf of the type " + descriptor.getFullName() + ": " + e.getMessage(), e);
            }
        };
    }

    @Override
    public <V> Writer<V> writer(DataType<V> type, String subject) {
        EventJson<V> results = new EventJson<>(type);
        Descriptor descriptor = message.get();
        JsonToMessage.check(descriptor, type);
        return new Writer<>() {
            private byte @Nullable [] prefix;

            @Override
            public byte[] write(V value) throws IOException {
                if (prefix == null) {
                    prefix = prefix(descriptor, subject);
                }
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                out.writeBytes(prefix);
                JsonToMessage.convert(descriptor, ResultPart.of(results.write(value)))
                        .writeTo(out);
                return out.toByteArray();
            }
        };
    }

    private byte[] prefix(Descriptor descriptor, String subject) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (registry.isPresent()) {
            Schemas schemas = schemas().orElseThrow();
            Schemas.Entry latest = schemas.latest(subject);
            Framing.write(latest.id(), out);
            MessageIndexes.in(latest.text(), descriptor)
                    .orElseThrow(() -> schemas.refusal("the newest schema of '" + subject + "' has no type "
                            + descriptor.getFullName() + "; register its file"))
                    .write(out);
        }
        return out.toByteArray();
    }
}
