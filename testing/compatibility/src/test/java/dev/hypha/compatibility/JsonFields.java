package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The fields of a JSON text.
///
/// @param kinds the type of each value by its path, or the text itself for the names that are to be compared
record JsonFields(Map<String, String> kinds) {
    static JsonFields of(String json, Set<String> compared) throws IOException {
        JsonFields fields = new JsonFields(new TreeMap<>());
        fields.collect("", "", JSON.std.anyFrom(json), compared);
        return fields;
    }

    /// Describes each field that a later text lacks, or has with another type. A field that was null may have any.
    List<String> lostIn(JsonFields after, String what) {
        assertFalse(kinds.isEmpty(), () -> "nothing to compare in " + what);
        List<String> lost = new ArrayList<>();
        kinds.forEach((field, kind) -> {
            if (!after.kinds.containsKey(field) || !(kind.equals("null") || kind.equals(after.kinds.get(field)))) {
                lost.add(what + ": " + field + " was " + kind + " and is " + after.kinds.get(field));
            }
        });
        return lost;
    }

    private void collect(String path, String name, Object value, Set<String> compared) {
        switch (value) {
            case Map<?, ?> map -> map.forEach((key, each) -> collect(path + "." + key, key.toString(), each, compared));
            case List<?> list -> list.forEach(each -> collect(path + "[]", name, each, compared));
            case String text -> kinds.put(path, compared.contains(name) ? "'" + steady(text) + "'" : "a text");
            case Number _ -> kinds.put(path, "a number");
            case Boolean _ -> kinds.put(path, "true or false");
            case null, default -> kinds.putIfAbsent(path, "null");
        }
    }

    /// A task that polls changes between these two states from one command to the next.
    private static String steady(String text) {
        return text.equals("running") || text.equals("waiting") ? "running or waiting" : text;
    }
}
