package dev.hypha.stream.connect;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.LineDecoder;
import dev.hypha.stream.internal.files.values.JsonEvents;
import dev.hypha.stream.internal.files.values.StrictJson;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Reads a line of JSON, and passes over blank lines.
final class JsonDecoder<T> implements LineDecoder<T> {
    private final JsonEvents<T> json;

    JsonDecoder(DataType<T> type, EventFormat format) {
        json = new JsonEvents<>(type, format);
    }

    @Override
    public Optional<T> decode(byte[] bytes, int from, int length) {
        for (int at = from; at < from + length; at++) {
            if (bytes[at] != ' ' && bytes[at] != '\t') {
                return Optional.of(json.read(bytes, from, length));
            }
        }
        return Optional.empty();
    }

    @Override
    public int decodeUsual(byte[] bytes, int from, int until, List<T> events) {
        return json.readUsualLines(bytes, from, until, events);
    }

    @Override
    public boolean isWhole(byte[] line) {
        try {
            return StrictJson.MAPPER.readTree(line).isContainerNode();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean isJson() {
        return true;
    }
}
