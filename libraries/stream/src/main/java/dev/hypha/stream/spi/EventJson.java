package dev.hypha.stream.spi;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.values.JsonEvents;

/// Converts events to and from JSON, in the same way for all sources and sinks. Thread safe.
///
/// A field that is missing or null is refused unless it is an `Optional`, and so is a value that does not fit its
/// field. Letter case and signs in names do not count, and unknown fields are ignored. A value of a sealed interface
/// has the name of its alternative in the field `@type`. Times are written as ISO 8601, and read from that or from
/// milliseconds since 1970.
public final class EventJson<T> {
    private final JsonEvents<T> json;

    /// Converts events of a type.
    public EventJson(DataType<T> type) {
        this(type, EventFormat.DEFAULT);
    }

    /// Converts events of a type, and reads them in a format.
    ///
    /// @throws IllegalArgumentException if the format does not fit the type
    public EventJson(DataType<T> type, EventFormat format) {
        json = new JsonEvents<>(type, format);
    }

    /// Reads an event from UTF-8.
    ///
    /// @throws IllegalArgumentException if the bytes are not such an event, with the reason
    public T read(byte[] bytes, int from, int length) {
        return json.read(bytes, from, length);
    }

    /// Writes an event as one line of UTF-8, without a line end.
    public byte[] write(T event) {
        return json.write(event);
    }
}
