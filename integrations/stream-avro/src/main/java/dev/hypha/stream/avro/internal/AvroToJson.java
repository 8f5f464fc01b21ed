package dev.hypha.stream.avro.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.hypha.stream.kafka.internal.EventPart;
import dev.hypha.stream.kafka.internal.ResultPart;
import dev.hypha.text.RowFields;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/// Converts Avro of one schema to the JSON of an event. Avro's own JSON would wrap the values of unions, and leave
/// times and decimals undecoded. Not thread safe.
final class AvroToJson {
    private static final JsonFactory JSON = new JsonFactory();

    private final Schema written;
    private final Schema expected;
    private final EventPart event;

    /// Whether the name of the outer record chooses an alternative of the event.
    private final boolean isSealed;

    private GenericDatumReader<@Nullable Object> reader;

    AvroToJson(Schema written, Schema expected, EventPart event) {
        this.written = written;
        this.expected = expected;
        this.event = event;
        this.isSealed = event.raw().isSealed();
        this.reader = new GenericDatumReader<>(written, expected, LogicalValues.MODEL);
    }

    /// @throws IllegalArgumentException if the bytes are not exactly one value of the schema
    byte[] convert(byte[] bytes, int from) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, from, bytes.length - from, null);
        try (JsonGenerator out = JSON.createGenerator(json)) {
            Object value = reader.read(null, in);
            if (!in.isEnd()) {
                throw new IOException("bytes are left after its end");
            }
            write(expected, value, event, isSealed, out);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // A reader that has failed keeps its place in the schema, and would begin the next value there.
            reader = new GenericDatumReader<>(written, expected, LogicalValues.MODEL);
            throw new IllegalArgumentException(
                    "it is not Avro of the schema " + RowFields.shown(written.getFullName()) + ": "
                            + switch (e) {
                                case EOFException _ -> "it ends too early";
                                case StackOverflowError _ -> "it is nested too deeply";
                                default -> RowFields.shown(String.valueOf(e.getMessage()));
                            },
                    e);
        }
        return json.toByteArray();
    }

    private static void write(
            Schema schema, @Nullable Object value, EventPart part, boolean isAlternative, JsonGenerator out)
            throws IOException {
        if (value != null && schema.isUnion()) {
            long kinds = schema.getTypes().stream()
                    .filter(each -> each.getType() == Schema.Type.RECORD || each.getType() == Schema.Type.ENUM)
                    .count();
            Schema branch = schema.getTypes().get(LogicalValues.MODEL.resolveUnion(schema, value));
            write(branch, value, part, isAlternative || kinds > 1, out);
            return;
        }
        if (value instanceof Temporal && isNumber(part.raw())) {
            out.writeNumber(LogicalValues.numberOf(value, schema));
            return;
        }
        switch (value) {
            case null -> out.writeNull();
            case GenericRecord record -> {
                out.writeStartObject();
                if (isAlternative) {
                    out.writeStringField(ResultPart.TYPE_FIELD, schema.getName());
                }
                for (Schema.Field field : schema.getFields()) {
                    out.writeFieldName(field.name());
                    write(
                            field.schema(),
                            record.get(field.pos()),
                            part.alternative(schema.getName()).field(field.name()),
                            false,
                            out);
                }
                out.writeEndObject();
            }
            case Collection<?> elements -> {
                out.writeStartArray();
                for (Object element : elements) {
                    write(schema.getElementType(), element, part.element(), false, out);
                }
                out.writeEndArray();
            }
            case Map<?, ?> map -> {
                out.writeStartObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    out.writeFieldName(String.valueOf(entry.getKey()));
                    write(schema.getValueType(), entry.getValue(), part.element(), false, out);
                }
                out.writeEndObject();
            }
            // Its toString() would replace what is not UTF-8.
            case Utf8 text -> out.writeUTF8String(text.getBytes(), 0, text.getByteLength());
            case ByteBuffer bytes -> {
                byte[] copy = new byte[bytes.remaining()];
                bytes.get(copy);
                out.writeBinary(copy);
            }
            case GenericFixed bytes -> out.writeBinary(bytes.bytes());
            case Boolean flag -> out.writeBoolean(flag);
            case Float number -> out.writeNumber(number);
            case Double number -> out.writeNumber(number);
            case BigDecimal number -> out.writeNumber(number);
            case Number whole -> {
                Optional<?> time = ConnectTimes.of(schema, whole.longValue(), part.raw());
                if (time.isPresent()) {
                    out.writeString(time.get().toString());
                } else {
                    out.writeNumber(whole.longValue());
                }
            }
            default -> out.writeString(value.toString());
        }
    }

    private static boolean isNumber(Class<?> type) {
        return Number.class.isAssignableFrom(MethodType.methodType(type).wrap().returnType());
    }
}
