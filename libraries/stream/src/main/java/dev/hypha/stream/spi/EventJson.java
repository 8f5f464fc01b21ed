package dev.hypha.stream.spi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Json;
import java.io.IOException;
import java.util.Optional;

/// Converts events to and from JSON, in the same way for all sources and sinks. Thread safe.
public final class EventJson<T> {
    private final ObjectReader reader;
    private final ObjectWriter writer;

    /// Converts events of a type.
    public EventJson(DataType<T> type) {
        reader = Json.MAPPER
                .readerFor(Json.MAPPER.constructType(type.type()))
                .with(
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        writer = Json.MAPPER.writerFor(Json.MAPPER.constructType(type.type()));
    }

    /// Reads an event from UTF-8.
    ///
    /// @throws IllegalArgumentException if the bytes are not such an event, with the reason
    public T read(byte[] bytes, int from, int length) {
        try {
            return Optional.<T>ofNullable(reader.readValue(bytes, from, length))
                    .orElseThrow(() -> new IllegalArgumentException("it is null"));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage(), e);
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
