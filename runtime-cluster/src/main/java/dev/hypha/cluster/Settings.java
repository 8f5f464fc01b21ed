package dev.hypha.cluster;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.TypedPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The values by key from several sources, and all their problems. Later sources override earlier ones.
///
/// A single value is stored as a list with one text. Each label, resource and setting is stored under a key of its own,
/// such as `labels.NAME`, so that a later source adds to those of an earlier one.
final class Settings {
    private final Map<String, Setting> byPath = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();
    private Map<String, String> variables = System.getenv();

    /// Whether the mode is `local` only because no key names a network.
    boolean isLocalByDefault;

    /// The values that one source has for one key.
    ///
    /// @param values the texts
    /// @param place where they were found, for error messages: `cluster.yaml, line 3: 'listen'`
    record Setting(List<String> values, String place) {
        String single() {
            return String.join(",", values);
        }
    }

    /// Adds a value.
    ///
    /// @param path the key as written in the source
    /// @param values its texts
    /// @param place where it was found
    void put(String path, List<String> values, String place) {
        Optional<DeclaredKey> known = ConfigKeys.of(path);
        if (known.isEmpty()) {
            problem(
                    "001",
                    place,
                    "is an unknown key; did you mean '"
                            + ConfigKeys.nearest(path).text() + "'?");
            return;
        }
        DeclaredKey key = known.get();
        if (values.stream().anyMatch(String::isBlank) || (values.isEmpty() && !key.isList())) {
            problem("002", place, "has no value; give it one, or remove it");
            return;
        }
        if (values.size() > 1 && !key.isList()) {
            problem("002", place, "takes one value, not a list");
            return;
        }
        if (key.isMap() && path.equals(key.text())) {
            putNamed(key, values, place);
        } else {
            byPath.put(path, new Setting(values, place));
        }
    }

    private void putNamed(DeclaredKey key, List<String> values, String place) {
        String example = key.text().equals(ConfigKey.RESOURCES.text()) ? "gpu=2" : "zone=eu-1";
        for (String each : split(values)) {
            int equals = each.indexOf('=');
            if (equals < 1) {
                problem("002", place, "must be " + key.text() + " as in " + example + ", was '" + each + "'");
            } else {
                byPath.put(
                        key.text() + "." + each.substring(0, equals).strip(),
                        new Setting(List.of(Typed.clean(each.substring(equals + 1))), place));
            }
        }
    }

    /// Splits a list that is written as one text with commas.
    static List<String> split(List<String> values) {
        return values.stream()
                .flatMap(value -> List.of(value.split(",", -1)).stream())
                .map(Typed::clean)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /// Returns the entry of a key, or null.
    @Nullable
    Setting get(ConfigKey key) {
        return get(key.text());
    }

    /// Returns the entry at a path, or null.
    @Nullable
    Setting get(String path) {
        return byPath.get(path);
    }

    /// Returns the entries of libraries whose paths have a prefix, in the order in which they were added.
    List<Setting> ofLibraries(String prefix) {
        List<Setting> found = new ArrayList<>();
        for (Map.Entry<String, Setting> each : byPath.entrySet()) {
            if (each.getKey().startsWith(prefix) && ConfigKey.of(each.getKey()).isEmpty()) {
                found.add(each.getValue());
            }
        }
        return found;
    }

    /// Returns the entries of the names that follow a key, in the order in which they were added.
    Map<String, Setting> named(DeclaredKey key) {
        Map<String, Setting> named = new LinkedHashMap<>();
        byPath.forEach((path, setting) -> key.nameIn(path).ifPresent(name -> named.put(name, setting)));
        return named;
    }

    /// Sets the environment variables for paths, in place of those of the process.
    void useVariables(Map<String, String> environment) {
        variables = environment;
    }

    /// Reads a path of this machine.
    ///
    /// @throws IllegalArgumentException if it cannot be expanded, with the reason as its cause
    Path path(String text) {
        try {
            return TypedPath.expand(text, variables);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("not a path", e);
        }
    }

    void problem(String number, String place, String what) {
        problems.add("HYP-CONF-" + number + " " + place + " " + what);
    }

    /// @throws ConfigException if there was any problem
    void check() {
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }
}
