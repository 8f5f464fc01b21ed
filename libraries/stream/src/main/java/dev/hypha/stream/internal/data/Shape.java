package dev.hypha.stream.internal.data;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The structure of a state. A checkpoint keeps it, so that a changed program can be compared with it.
///
/// @param parts the type or setting of each part, by path
/// @param layouts the fields of each record in it, by fingerprint
public record Shape(Map<String, String> parts, Map<Integer, List<String>> layouts) {
    static final String CONSTANT = "constant";

    public Shape() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    public Shape with(String path, String value) {
        parts.put(path, value);
        return this;
    }

    public Shape with(String path, Codec codec) {
        codec.describe(path, this);
        return this;
    }

    /// Adds the type of a key. Its bytes decide where state is, so only constants of enums may be added.
    public Shape withKey(Codec codec) {
        Shape key = new Shape().with("key", codec);
        key.parts.forEach((path, type) -> {
            if (type.equals(CONSTANT)) {
                with(path, type);
            }
        });
        key.parts.values().removeIf(CONSTANT::equals);
        return with(
                "key",
                String.join(" ", key.parts.values()) + (key.layouts.isEmpty() ? "" : " " + key.layouts.values()));
    }

    /// Returns why state of an earlier shape cannot be read as this one. Added parts are no obstacle.
    public Optional<String> conflictWith(Map<String, String> earlier) {
        return new TreeMap<>(earlier)
                .entrySet().stream()
                        .filter(part -> !part.getValue().equals(parts.get(part.getKey())))
                        .findFirst()
                        .map(part -> part.getKey() + " was '" + part.getValue() + "' and is now "
                                + (parts.containsKey(part.getKey())
                                        ? "'" + parts.get(part.getKey()) + "'"
                                        : "missing"));
    }
}
