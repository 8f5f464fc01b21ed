package dev.hypha.stream.protobuf.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.hypha.stream.kafka.internal.ResultPart;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Converts `Struct`, `ListValue` and `Value` to the JSON that they stand for, and back. They pass through their bytes,
/// because a job's descriptors of them are not those of Protobuf's classes.
final class Structs {
    /// A double has all whole numbers of this many bits.
    private static final int EXACT_BITS = 53;

    private Structs() {}

    static void write(Message message, JsonGenerator out) throws IOException {
        writeValue(
                switch (message.getDescriptorForType().getName()) {
                    case "Struct" ->
                        Value.newBuilder()
                                .setStructValue(Struct.parseFrom(message.toByteString()))
                                .build();
                    case "ListValue" ->
                        Value.newBuilder()
                                .setListValue(ListValue.parseFrom(message.toByteString()))
                                .build();
                    default -> Value.parseFrom(message.toByteString());
                },
                out);
    }

    private static void writeValue(Value value, JsonGenerator out) throws IOException {
        switch (value.getKindCase()) {
            case NULL_VALUE, KIND_NOT_SET -> out.writeNull();
            case STRING_VALUE -> out.writeString(value.getStringValue());
            case BOOL_VALUE -> out.writeBoolean(value.getBoolValue());
            case NUMBER_VALUE -> {
                double number = value.getNumberValue();
                if (number == Math.rint(number) && Math.getExponent(number) < EXACT_BITS) {
                    out.writeNumber((long) number);
                } else {
                    out.writeNumber(number);
                }
            }
            case LIST_VALUE -> {
                out.writeStartArray();
                for (Value each : value.getListValue().getValuesList()) {
                    writeValue(each, out);
                }
                out.writeEndArray();
            }
            case STRUCT_VALUE -> {
                out.writeStartObject();
                for (Map.Entry<String, Value> each :
                        value.getStructValue().getFieldsMap().entrySet()) {
                    if (!each.getValue().hasNullValue()) { // the maps of events have no nulls
                        out.writeFieldName(each.getKey());
                        writeValue(each.getValue(), out);
                    }
                }
                out.writeEndObject();
            }
        }
    }

    /// Whether a result spells out the fields of these messages, such as `{fields: {a: {stringValue: "b"}}}`.
    static boolean hasOwnFields(Descriptor type, ResultPart part) {
        List<String> names =
                type.getFields().stream().map(FieldDescriptor::getName).toList();
        if (!part.json().isObject()
                || part.json().isEmpty()
                || !part.entries().keySet().stream()
                        .allMatch(each -> ResultPart.among(names, each).isPresent())) {
            return false;
        }
        return !type.getName().equals("Struct")
                || part.entries().values().stream()
                        .allMatch(map -> map.json().isObject()
                                && map.entries().values().stream()
                                        .allMatch(each -> hasOwnFields(Value.getDescriptor(), each)));
    }

    static Message of(Descriptor type, ResultPart part) {
        Message made = switch (type.getName()) {
            case "Struct" -> struct(part);
            case "ListValue" -> list(part);
            default -> value(part);
        };
        try {
            return DynamicMessage.parseFrom(type, made.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw part.mismatch("nested less deeply");
        }
    }

    private static Struct struct(ResultPart part) {
        Struct.Builder struct = Struct.newBuilder();
        part.entries().forEach((name, each) -> struct.putFields(name, value(each)));
        return struct.build();
    }

    private static ListValue list(ResultPart part) {
        return ListValue.newBuilder()
                .addAllValues(part.elements().stream().map(Structs::value).toList())
                .build();
    }

    private static Value value(ResultPart part) {
        Value.Builder value = Value.newBuilder();
        switch (part.json().getNodeType()) {
            case OBJECT -> value.setStructValue(struct(part));
            case ARRAY -> value.setListValue(list(part));
            case BOOLEAN -> value.setBoolValue(part.flag());
            case NUMBER ->
                value.setNumberValue(
                        part.json().isIntegralNumber() ? (double) part.whole(EXACT_BITS + 1, true) : part.asDouble());
            case STRING -> value.setStringValue(part.text());
            default -> value.setNullValue(NullValue.NULL_VALUE);
        }
        return value.build();
    }
}
