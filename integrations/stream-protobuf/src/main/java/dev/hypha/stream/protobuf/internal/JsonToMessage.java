package dev.hypha.stream.protobuf.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import dev.hypha.stream.DataType;
import dev.hypha.stream.kafka.internal.ResultPart;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Converts the JSON of a result to a message. What does not fit is an [IllegalArgumentException].
final class JsonToMessage {
    private JsonToMessage() {}

    static void check(Descriptor type, DataType<?> results) {
        ResultPart.check(
                results,
                type.getFullName(),
                names(type),
                type.getFields().stream()
                        .filter(FieldDescriptor::isRequired)
                        .map(FieldDescriptor::getName)
                        .toList());
    }

    private static List<String> names(Descriptor type) {
        return type.getFields().stream().map(FieldDescriptor::getName).toList();
    }

    static Message convert(Descriptor type, ResultPart part) {
        return switch (WellKnown.of(type)) {
            case TIMESTAMP -> {
                Instant time = part.instant();
                yield pair(type, time.getEpochSecond(), time.getNano());
            }
            case DURATION -> {
                // Protobuf gives both parts the same sign.
                Duration span = part.parsed("a Duration", Duration::parse);
                int sign = span.isNegative() ? -1 : 1;
                yield pair(
                        type, sign * span.abs().toSeconds(), sign * span.abs().toNanosPart());
            }
            case WRAPPER -> {
                FieldDescriptor only = type.findFieldByNumber(1);
                yield DynamicMessage.newBuilder(type)
                        .setField(only, value(only, part))
                        .build();
            }
            case JSON -> Structs.hasOwnFields(type, part) ? record(type, part) : Structs.of(type, part);
            case NONE -> record(type, part);
        };
    }

    private static Message pair(Descriptor type, Object first, Object second) {
        return DynamicMessage.newBuilder(type)
                .setField(type.findFieldByNumber(1), first)
                .setField(type.findFieldByNumber(2), second)
                .build();
    }

    private static Message record(Descriptor type, ResultPart part) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        part.fields(type.getName(), names(type)).forEach((name, given) -> {
            if (!given.isEmpty()) {
                set(message, type.findFieldByName(name), given);
            }
        });
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRequired() && !message.hasField(field)) {
                throw part.field(field.getName()).mismatch("present");
            }
        }
        return message.build();
    }

    private static void set(DynamicMessage.Builder message, FieldDescriptor field, ResultPart part) {
        OneofDescriptor choice = field.getContainingOneof();
        if (choice != null && message.hasOneof(choice)) {
            throw part.mismatch(
                    "empty beside '" + message.getOneofFieldDescriptor(choice).getName() + "'");
        } else if (field.isMapField()) {
            Descriptor entry = field.getMessageType();
            FieldDescriptor keys = entry.findFieldByNumber(1);
            part.entries()
                    .forEach((key, each) -> message.addRepeatedField(
                            field,
                            pair(
                                    entry,
                                    value(keys, new ResultPart(each.path(), key(keys, key))),
                                    value(entry.findFieldByNumber(2), each))));
        } else if (field.isRepeated()) {
            part.elements().forEach(each -> message.addRepeatedField(field, value(field, each)));
        } else {
            message.setField(field, value(field, part));
        }
    }

    /// JSON has every key of a map as a text.
    private static JsonNode key(FieldDescriptor keys, String text) {
        if (keys.getType() == FieldDescriptor.Type.STRING || !text.matches("true|false|-?\\d{1,20}")) {
            return new TextNode(text);
        }
        return Character.isLetter(text.charAt(0))
                ? BooleanNode.valueOf(text.equals("true"))
                : new BigIntegerNode(new BigInteger(text));
    }

    private static Object value(FieldDescriptor field, ResultPart part) {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> (int) part.whole(Integer.SIZE, true);
            case UINT32, FIXED32 -> (int) part.whole(Integer.SIZE, false);
            case INT64, SINT64, SFIXED64 -> part.whole(Long.SIZE, true);
            case UINT64, FIXED64 -> part.whole(Long.SIZE, false);
            case FLOAT -> part.asFloat();
            case DOUBLE -> part.asDouble();
            case BOOL -> part.flag();
            // Protobuf has no decimals, so schemas give them as texts.
            case STRING -> part.json().isNumber() ? part.decimal().toString() : part.text();
            case BYTES -> ByteString.copyFrom(part.bytes());
            case ENUM ->
                field.getEnumType()
                        .findValueByName(part.oneOf(field.getEnumType().getValues().stream()
                                .map(EnumValueDescriptor::getName)
                                .toList()));
            case MESSAGE, GROUP -> convert(field.getMessageType(), part);
        };
    }
}
