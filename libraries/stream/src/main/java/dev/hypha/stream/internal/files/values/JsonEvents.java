package dev.hypha.stream.internal.files.values;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.hypha.spi.internal.ModifiedUtf8Json;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.data.Erasure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads and writes the events of one type as JSON. Thread safe.
public final class JsonEvents<T> {
    private final UsualJson usual;
    private final ObjectReader reader;
    private final DataType<T> type;
    private volatile @Nullable ObjectWriter writer;

    public JsonEvents(DataType<T> type, EventFormat format) {
        JavaType resolved = StrictJson.MAPPER.constructType(type.type());
        reader = StrictJson.mapper(format, type.raw()).readerFor(resolved);
        this.type = type;
        usual = new UsualJson(resolved, format);
    }

    /// Reads an event of the usual form, or returns null.
    public @Nullable T readUsual(byte[] bytes, int from, int to) {
        @Nullable Object event = usual.read(bytes, from, to);
        return event == null ? null : Erasure.<T>of(event);
    }

    /// See [dev.hypha.stream.internal.files.LineDecoder#decodeUsual].
    public int readUsualLines(byte[] bytes, int from, int until, List<T> events) {
        return usual.readLines(bytes, from, until, Erasure.of(events));
    }

    /// Reads an event.
    ///
    /// @throws IllegalArgumentException if the bytes are not such an event, with the reason
    public T read(byte[] bytes, int from, int length) {
        @Nullable T event = readUsual(bytes, from, from + length);
        return event != null ? event : readAny(bytes, from, length);
    }

    /// As [#read], always by Jackson.
    public T readAny(byte[] bytes, int from, int length) {
        int skip = ByteOrderMark.lengthAt(bytes, from, length);
        try {
            return Optional.<T>ofNullable(reader.readValue(bytes, from + skip, length - skip))
                    .orElseThrow(() -> new IllegalArgumentException("it is null"));
        } catch (IOException e) {
            byte[] escaped = ModifiedUtf8Json.escaped(bytes, from, from + length);
            if (escaped.length > length) {
                return readAny(escaped, 0, escaped.length);
            }
            throw new IllegalArgumentException(StrictJson.reason(e, bytes, from + skip, length - skip), e);
        }
    }

    /// Made on first use, so that a source does not warn of fields that a sink would leave out.
    private ObjectWriter writer() {
        @Nullable ObjectWriter known = writer;
        if (known == null) {
            known = StrictJson.forWriting(type).writerFor(StrictJson.MAPPER.constructType(type.type()));
            writer = known;
        }
        return known;
    }

    public byte[] write(T event) {
        try {
            return writer().writeValueAsBytes(event);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    /// Writes events as lines, until there are no more or the lines have about a size. They share Jackson's set-up,
    /// which costs as much as a small event.
    public void writeLines(Iterator<T> events, ByteArrayOutputStream out, int size) throws IOException {
        try (JsonGenerator json = writer().createGenerator(out).setRootValueSeparator(null);
                SequenceWriter values = writer().without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                        .writeValues(json)) {
            while (out.size() < size && events.hasNext()) {
                values.write(events.next());
                json.writeRaw('\n');
            }
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }
}
