package dev.hypha.stream.avro.internal;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.kafka.KafkaFormat;
import dev.hypha.stream.kafka.SchemaRegistry;
import dev.hypha.stream.kafka.internal.EventPart;
import dev.hypha.stream.kafka.internal.Framing;
import dev.hypha.stream.kafka.internal.ResultPart;
import dev.hypha.stream.kafka.internal.SchemaCache;
import dev.hypha.stream.kafka.internal.Schemas;
import dev.hypha.stream.spi.EventJson;
import dev.hypha.text.RowFields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// Chooses the schema of each key or value. One of the two components is present.
///
/// @param own the schema of the job
public record AvroCodec(Optional<SchemaRegistry> registry, Optional<Supplier<Schema>> own) implements KafkaFormat {
    @Override
    public <V> Reader<V> reader(DataType<V> type, EventFormat fields) {
        EventJson<V> events = new EventJson<>(type, fields);
        Optional<Schema> expected = own.map(Supplier::get);
        EventPart part = EventPart.of(type, fields);
        if (registry.isEmpty()) {
            AvroToJson only = new AvroToJson(expected.orElseThrow(), expected.orElseThrow(), part);
            return bytes -> event(events, only.convert(bytes, 0));
        }
        Schemas schemas = schemas();
        SchemaCache<AvroToJson> converters = new SchemaCache<>(id -> {
            Schema written = parse(schemas, schemas.withId(id));
            return new AvroToJson(written, expected.orElse(written), part);
        });
        return new Reader<>() {
            @Override
            public V read(byte[] bytes) throws IOException {
                return event(events, converters.get(Framing.id(bytes)).convert(bytes, Framing.BYTES));
            }

            @Override
            public V readWithId(byte[] bytes, byte[] schemaId) throws IOException {
                try {
                    return event(
                            events, converters.get(Framing.idInHeader(schemaId)).convert(bytes, 0));
                } catch (IllegalArgumentException byHeader) {
                    try {
                        return read(bytes); // the header may have been copied from another record
                    } catch (IllegalArgumentException byPrefix) {
                        throw byHeader;
                    }
                }
            }
        };
    }

    private static <V> V event(EventJson<V> events, byte[] json) {
        return events.read(json, 0, json.length);
    }

    private Schemas schemas() {
        return new Schemas(registry.orElseThrow(), "AVRO", "");
    }

    private static Schema parse(Schemas schemas, Schemas.Entry entry) throws IOException {
        List<String> referenced = schemas.referencedBy(entry);
        // Registries have accepted schemas of other languages and of older releases, which were less strict.
        Schema.Parser parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
        try {
            referenced.forEach(parser::parse);
            return parser.parse(entry.text());
        } catch (RuntimeException e) { // the parser throws many kinds
            throw new IllegalArgumentException(
                    "the schema " + entry.id() + " cannot be read: " + RowFields.shown(String.valueOf(e.getMessage())),
                    e);
        }
    }

    @Override
    public <V> Writer<V> writer(DataType<V> type, String subject) {
        EventJson<V> results = new EventJson<>(type);
        Optional<JsonToAvro> given = own.map(schema -> new JsonToAvro(schema.get(), type));
        return new Writer<>() {
            private @Nullable Target target;

            @Override
            public byte[] write(V value) throws IOException {
                if (target == null) {
                    target = target(type, subject, given);
                }
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                target.id.ifPresent(id -> Framing.write(id, out));
                target.converter.write(ResultPart.of(results.write(value)), out);
                return out.toByteArray();
            }
        };
    }

    private record Target(JsonToAvro converter, OptionalInt id) {}

    private Target target(DataType<?> type, String subject, Optional<JsonToAvro> given) throws IOException {
        if (registry.isEmpty()) {
            return new Target(given.orElseThrow(), OptionalInt.empty());
        }
        Schemas schemas = schemas();
        if (given.isPresent()) {
            return new Target(
                    given.get(),
                    OptionalInt.of(schemas.register(subject, given.get().schema.toString())));
        }
        Schemas.Entry latest = schemas.latest(subject);
        try {
            return new Target(new JsonToAvro(parse(schemas, latest), type), OptionalInt.of(latest.id()));
        } catch (IllegalArgumentException e) {
            throw schemas.refusal("the subject '" + subject + "' does not fit: " + e.getMessage());
        }
    }
}
