package dev.hypha.stream.spi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.values.StrictJson;
import java.io.IOException;
import java.util.Optional;

/// Converts events to and from JSON, in the same way for all sources and sinks. Thread safe.
///
/// A field that is missing or null is refused unless it is an `Optional`, and so is a value that does not fit its
/// field. Unknown fields are ignored. Times are written as ISO 8601, and read from that or from milliseconds since
/// 1970.
public final class EventJson<T> {
    private final ObjectReader reader;
    private final ObjectWriter writer;

    /// Converts events of a type.
    public EventJson(DataType<T> type) {
        reader = StrictJson.MAPPER.readerFor(StrictJson.MAPPER.constructType(type.type()));
        writer = StrictJson.MAPPER.writerFor(StrictJson.MAPPER.constructType(type.type()));
    }

    /// Reads an event from UTF-8.
    ///
    /// @throws IllegalArgumentException if the bytes are not such an event, with the reason
    public T read(byte[] bytes, int from, int length) {
        boolean hasByteOrderMark = length >= 3
                && bytes[from] == (byte) 0xEF
                && bytes[from + 1] == (byte) 0xBB
                && bytes[from + 2] == (byte) 0xBF;
        int skip = hasByteOrderMark ? 3 : 0;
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
