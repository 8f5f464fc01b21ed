package dev.hypha.cli.internal.run.kubernetes;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.cli.internal.run.report.LaunchException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// An object of Kubernetes' API, or a part of one. A field that is missing, or of another type, reads as empty.
record Json(Map<String, Object> fields) {
    static Json empty() {
        return new Json(new LinkedHashMap<>());
    }

    static Json parse(String text) {
        try {
            return new Json(JSON.std.mapFrom(text));
        } catch (IOException e) {
            throw LaunchException.ofScheduler(
                    "kubectl has printed something else than one object of JSON; try 'kubectl version -o json'");
        }
    }

    /// The object in a field. It is added if it is missing, so that it can be filled.
    Json object(String name) {
        if (fields.get(name) instanceof Map<?, ?> map) {
            return of(map);
        }
        Json added = empty();
        fields.put(name, added.fields);
        return added;
    }

    /// The objects of a list.
    List<Json> objects(String name) {
        List<Json> objects = new ArrayList<>();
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
    private static Json of(Map<?, ?> map) {
        return new Json((Map<String, Object>) map);
    }

    String text(String name) {
        return Objects.toString(fields.get(name), "");
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    Json set(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    Json setIfMissing(String name, Object value) {
        fields.putIfAbsent(name, value);
        return this;
    }

    /// Adds to the end of a list.
    Json append(String name, Map<String, Object> element) {
        List<Object> all =
                new ArrayList<>(objects(name).stream().map(Json::fields).toList());
        all.add(element);
        return set(name, all);
    }
}
