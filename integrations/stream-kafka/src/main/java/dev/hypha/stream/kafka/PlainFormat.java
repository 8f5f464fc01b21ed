package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.EventJson;
import java.io.Reader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/// The formats without a schema: `byte[]` as it is, `String` as UTF-8, and all else as JSON.
enum PlainFormat implements KafkaFormat {
    VALUES,

    /// Also leaves out the quotes around what JSON writes as a text, such as a `UUID`.
    KEYS;

    /// The clients of a schema registry put a zero and the id of a schema before the value.
    private static final int FRAME_BYTES = 1 + Integer.BYTES;

    @Override
    @SuppressWarnings("unchecked") // raw is the class of V
    public <V> Reader<V> reader(DataType<V> type, EventFormat fields) {
        EventJson<V> json = new EventJson<>(type, fields);
        if (type.raw() == byte[].class) {
            return bytes -> (V) bytes;
        } else if (type.raw() == String.class) {
            return bytes -> (V) text(bytes);
        }
        return bytes -> {
            try {
                return json.read(bytes, 0, bytes.length);
            } catch (IllegalArgumentException e) {
                if (isFramedJson(bytes)) {
                    return json.read(bytes, FRAME_BYTES, bytes.length - FRAME_BYTES);
                } else if (isFramed(bytes)) {
                    throw new IllegalArgumentException(
                            "it is not JSON, and begins with a zero as the formats of a schema registry do, which need "
                                    + (this == KEYS ? "a key-format" : "a value-format"),
                            e);
                } else if (this == VALUES || type.raw().isRecord()) {
                    throw e;
                }
                byte[] quoted = new TextNode(text(bytes)).toString().getBytes(UTF_8);
                return json.read(quoted, 0, quoted.length);
            }
        };
    }

    /// As a serializer for JSON Schema writes it. A single number or text could be Avro by chance.
    private static boolean isFramedJson(byte[] bytes) {
        if (!isFramed(bytes) || bytes.length == FRAME_BYTES) {
            return false;
        }
        byte first = bytes[FRAME_BYTES];
        byte last = bytes[bytes.length - 1];
        return (first == '{' && last == '}') || (first == '[' && last == ']');
    }

    private static String text(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("it is not UTF-8", e);
        }
    }

    @Override
    public <V> Writer<V> writer(DataType<V> type, String subject) {
        EventJson<V> json = new EventJson<>(type);
        return value -> switch (value) {
            case byte[] bytes -> bytes;
            case String text -> text.getBytes(UTF_8);
            default -> this == KEYS ? KeyField.ofWhole(json.write(value)) : json.write(value);
        };
    }

    private static boolean isFramed(byte[] bytes) {
        return bytes.length >= FRAME_BYTES && bytes[0] == 0;
    }
}
