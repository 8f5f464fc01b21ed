package dev.hypha.stream.protobuf.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.hypha.stream.kafka.internal.EventPart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Converts a message to the JSON of an event. Protobuf's own JSON is in another artifact with more dependencies, and
/// has durations that Java does not read.
final class MessageToJson {
    private static final JsonFactory JSON = new JsonFactory();

    private MessageToJson() {}

    /// @throws IllegalArgumentException if a value has no form in Java
    static byte[] convert(Message message, EventPart event) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(json)) {
            write(message, event, out);
        } catch (IOException | DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("it has a value that is out of range: " + e.getMessage(), e);
        }
        return json.toByteArray();
    }

    private static void write(Message message, EventPart event, JsonGenerator out) throws IOException {
        switch (kindOf(message, event)) {
            case JSON -> Structs.write(message, out);
            case TIMESTAMP ->
                out.writeString(Instant.ofEpochSecond((Long) part(message, 1), (Integer) part(message, 2))
                        .toString());
            case DURATION ->
                out.writeString(Duration.ofSeconds((Long) part(message, 1), (Integer) part(message, 2))
                        .toString());
            case WRAPPER -> writePart(message, 1, event, out);
            case NONE -> {
                out.writeStartObject();
                for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
                    // Protobuf sets such a value aside, and the field would pass for zero. It does the same with
                    // unknown constants of proto2, which are no mistake.
                    if (message.getUnknownFields().hasField(field.getNumber())
                            && field.getType() != FieldDescriptor.Type.ENUM) {
                        throw new IllegalArgumentException(
                                "the field '" + field.getName() + "' is written as another type than its schema has");
                    }
                    // A field without presence is not sent if it is zero or empty.
                    if (!field.hasPresence() || message.hasField(field) || field.hasDefaultValue()) {
                        out.writeFieldName(field.getName());
                        writeField(field, message.getField(field), event.field(field.getName()), out);
                    }
                }
                out.writeEndObject();
            }
        }
    }

    /// An event that has the fields of `Struct` itself gets these.
    private static WellKnown kindOf(Message message, EventPart event) {
        WellKnown kind = WellKnown.of(message.getDescriptorForType());
        return kind == WellKnown.JSON
                        && message.getDescriptorForType().getFields().stream()
                                .anyMatch(each -> event.has(each.getName()))
                ? WellKnown.NONE
                : kind;
    }

    private static Object part(Message message, int number) {
        return message.getField(message.getDescriptorForType().findFieldByNumber(number));
    }

    private static void writePart(Message message, int number, EventPart event, JsonGenerator out) throws IOException {
        writeValue(message.getDescriptorForType().findFieldByNumber(number), part(message, number), event, out);
    }

    private static void writeField(FieldDescriptor field, Object value, EventPart event, JsonGenerator out)
            throws IOException {
        if (field.isMapField()) {
            out.writeStartObject();
            for (Object each : (List<?>) value) {
                Message entry = (Message) each;
                out.writeFieldName(signed(field.getMessageType().findFieldByNumber(1), part(entry, 1))
                        .toString());
                writePart(entry, 2, event.element(), out);
            }
            out.writeEndObject();
        } else if (field.isRepeated()) {
            out.writeStartArray();
            for (Object element : (List<?>) value) {
                writeValue(field, element, event.element(), out);
            }
            out.writeEndArray();
        } else {
            writeValue(field, value, event, out);
        }
    }

    private static void writeValue(FieldDescriptor field, Object value, EventPart event, JsonGenerator out)
            throws IOException {
        switch (signed(field, value)) {
            case Message message -> write(message, event, out);
            // A constant that a later schema has added gets a name such as UNKNOWN_ENUM_VALUE_Color_7.
            case EnumValueDescriptor constant -> out.writeString(constant.getName());
            case ByteString bytes -> out.writeBinary(bytes.toByteArray());
            case Boolean flag -> out.writeBoolean(flag);
            case Float number -> out.writeNumber(number);
            case Double number -> out.writeNumber(number);
            case Number whole -> out.writeNumber(whole.toString());
            default -> out.writeString(value.toString());
        }
    }

    /// Protobuf keeps numbers without a sign in the bits of those with one.
    private static Object signed(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedLong((Integer) value);
            case UINT64, FIXED64 -> new BigInteger(Long.toUnsignedString((Long) value));
            default -> value;
        };
    }
}
