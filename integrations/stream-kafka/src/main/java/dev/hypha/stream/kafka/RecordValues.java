package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.EventJson;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/// Converts events to and from the values of records: `byte[]` as it is, `String` as UTF-8, and all else as JSON.
final class RecordValues<T> {
    private final Class<?> raw;
    private final EventJson<T> json;

    RecordValues(DataType<T> type) {
        this(type, EventFormat.DEFAULT);
    }

    RecordValues(DataType<T> type, EventFormat format) {
        raw = type.raw();
        json = new EventJson<>(type, format);
    }

    /// Reads an event, or throws an [IllegalArgumentException] with the reason.
    @SuppressWarnings("unchecked") // raw is the class of T
    T read(byte @Nullable [] value) {
        if (value == null) {
            throw new IllegalArgumentException("it has no value");
        } else if (raw == byte[].class) {
            return (T) value;
        }
        return raw == String.class ? (T) text(value) : json.read(value, 0, value.length);
    }

    private static String text(byte[] value) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("it is not UTF-8", e);
        }
    }

    byte[] write(T event) {
        return switch (event) {
            case byte[] bytes -> bytes;
            case String text -> text.getBytes(UTF_8);
            default -> json.write(event);
        };
    }
}
