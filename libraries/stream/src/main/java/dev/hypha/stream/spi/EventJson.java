package dev.hypha.stream.spi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.values.ByteOrderMark;
import dev.hypha.stream.internal.files.values.StrictJson;
import java.io.IOException;
import java.util.Optional;

/// Converts events to and from JSON, in the same way for all sources and sinks. Thread safe.
///
/// A field that is missing or null is refused unless it is an `Optional`, and so is a value that does not fit its
/// field. Letter case and signs in names do not count, and unknown fields are ignored. A value of a sealed interface
/// has the name of its alternative in the field `@type`. Times are written as ISO 8601, and read from that or from
/// milliseconds since
/// 1970.
public final class EventJson<T> {
    private final ObjectReader reader;
    private final ObjectWriter writer;

    /// Converts events of a type.
    public EventJson(DataType<T> type) {
        this(type, EventFormat.DEFAULT);
    }

    /// Converts events of a type, and reads them in a format.
    ///
    /// @throws IllegalArgumentException if the format does not fit the type
    public EventJson(DataType<T> type, EventFormat format) {
        reader = StrictJson.mapper(format, type.raw()).readerFor(StrictJson.MAPPER.constructType(type.type()));
        writer = StrictJson.MAPPER.writerFor(StrictJson.MAPPER.constructType(type.type()));
    }

    /// Reads an event from UTF-8.
    ///
    /// @throws IllegalArgumentException if the bytes are not such an event, with the reason
    public T read(byte[] bytes, int from, int length) {
        int skip = ByteOrderMark.lengthAt(bytes, from, length);
        try {
            return Optional.<T>ofNullable(reader.readValue(bytes, from + skip, length - skip))
                    .orElseThrow(() -> new IllegalArgumentException("it is null"));
        } catch (IOException e) {
            throw new IllegalArgumentException(StrictJson.reason(e, bytes, from + skip, length - skip), e);
        }
    }

    /// Writes an event as one line of UTF-8, without a line end.
    public byte[] write(T event) {
        try {
            return writer.writeValueAsBytes(event);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }
}
