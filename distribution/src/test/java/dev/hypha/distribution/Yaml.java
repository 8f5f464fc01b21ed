package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// A part of a YAML document. Paths have dots between their keys.
record Yaml(Object value) {
    static List<Yaml> documents(String text) {
        List<Yaml> all = new ArrayList<>();
        new Load(LoadSettings.builder().build()).loadAllFromString(text).forEach(each -> all.add(new Yaml(each)));
        return all;
    }

    Yaml at(String path) {
        Object part = value;
        for (String key : path.split("\\.", -1)) {
            part = part instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return new Yaml(part);
    }

    boolean has(String path) {
        return at(path).value != null;
    }

    String text(String path) {
        assertTrue(has(path), () -> path + " is missing in " + value);
        return at(path).value.toString();
    }

    int number(String path) {
        return Integer.parseInt(text(path));
    }

    List<Yaml> list(String path) {
        return has(path) ? ((List<?>) at(path).value).stream().map(Yaml::new).toList() : List.of();
    }

    Optional<Yaml> named(String path, String name) {
        return list(path).stream()
                .filter(each -> each.text("name").equals(name))
                .findFirst();
    }

    Map<String, String> map(String path) {
        Map<String, String> texts = new TreeMap<>();
        ((Map<?, ?>) at(path).value).forEach((key, each) -> texts.put(key.toString(), each.toString()));
        return texts;
    }
}
