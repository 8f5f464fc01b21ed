package dev.hypha.stream;

import dev.hypha.DistributedRuntime;
import dev.hypha.core.internal.bridge.UnitPart;
import dev.hypha.text.Options;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Writes the versions of units into a job, so that it keeps them through activations and recoveries.
final class UnitVersions {
    private final DistributedRuntime runtime;

    /// One version for all parts of a unit.
    private final Map<String, String> chosen = new HashMap<>();

    private UnitVersions(DistributedRuntime runtime) {
        this.runtime = runtime;
    }

    static Map<String, Object> pin(DistributedRuntime runtime, Map<String, Object> job) throws InterruptedException {
        UnitVersions versions = new UnitVersions(runtime);
        Map<String, Object> pinned = new LinkedHashMap<>(job);
        for (Map.Entry<String, Object> section : pinned.entrySet()) {
            switch (Options.bare(section.getKey())) {
                case "program" -> section.setValue(versions.part(section.getValue(), "name"));
                case "state" -> section.setValue(versions.part(section.getValue(), "type"));
                case "sources", "sinks" -> section.setValue(versions.parts(section.getValue()));
                default -> {}
            }
        }
        return pinned;
    }

    private Object parts(Object section) throws InterruptedException {
        if (!(section instanceof Map<?, ?> named)) {
            return section;
        }
        Map<Object, Object> pinned = new LinkedHashMap<>(named);
        for (Map.Entry<Object, Object> each : pinned.entrySet()) {
            each.setValue(part(each.getValue(), "type"));
        }
        return pinned;
    }

    /// @param key has the name of the part, unless the section is only that word
    private Object part(Object section, String key) throws InterruptedException {
        if (!(section instanceof Map<?, ?> options)) {
            return name(section);
        }
        Map<Object, Object> pinned = new LinkedHashMap<>(options);
        for (Map.Entry<Object, Object> each : pinned.entrySet()) {
            if (Options.bare(each.getKey().toString()).equals(key)) {
                each.setValue(name(each.getValue()));
            }
        }
        return pinned;
    }

    private Object name(Object value) throws InterruptedException {
        Optional<UnitPart> part = value instanceof String text ? UnitPart.parse(text) : Optional.empty();
        if (part.isEmpty()) {
            return value;
        }
        String unit = part.get().unit();
        if (!chosen.containsKey(unit)) {
            chosen.put(unit, part.get().pinned(runtime).unit());
        }
        return chosen.get(unit) + "/" + part.get().name();
    }
}
