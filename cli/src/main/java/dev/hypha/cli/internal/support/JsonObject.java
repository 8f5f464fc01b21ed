package dev.hypha.cli.internal.support;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// An object of JSON. A field that is missing, or of another type, reads as empty.
public record JsonObject(Map<String, Object> fields) {
    public static JsonObject empty() {
        return new JsonObject(new LinkedHashMap<>());
    }

    /// Reads one.
    ///
    /// @throws IOException if the text is not one object
    public static JsonObject parse(String text) throws IOException {
        return new JsonObject(JSON.std.mapFrom(text));
    }

    /// Writes it without line breaks.
    public String line() {
        try {
            return JSON.std.asString(fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The object in a field. It is added if it is missing, so that it can be filled.
    public JsonObject object(String name) {
        if (fields.get(name) instanceof Map<?, ?> map) {
            return of(map);
        }
        JsonObject added = empty();
        fields.put(name, added.fields);
        return added;
    }

    /// The objects of a list.
    public List<JsonObject> objects(String name) {
        List<JsonObject> objects = new ArrayList<>();
        if (fields.get(name) instanceof List<?> list) {
            for (Object each : list) {
                if (each instanceof Map<?, ?> map) {
                    objects.add(of(map));
                }
            }
        }
        return objects;
    }

    @SuppressWarnings("unchecked") // the keys of JSON are strings
    private static JsonObject of(Map<?, ?> map) {
        return new JsonObject((Map<String, Object>) map);
    }

    public String text(String name) {
        return Objects.toString(fields.get(name), "");
    }

    /// The strings of a list.
    public List<String> texts(String name) {
        return fields.get(name) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    public long number(String name) {
        return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }

    public boolean isTrue(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    public JsonObject set(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    public JsonObject setIfMissing(String name, Object value) {
        fields.putIfAbsent(name, value);
        return this;
    }

    /// Adds to the end of a list.
    public JsonObject append(String name, Map<String, Object> element) {
        List<Object> all =
                new ArrayList<>(objects(name).stream().map(JsonObject::fields).toList());
        all.add(element);
        return set(name, all);
    }
}
