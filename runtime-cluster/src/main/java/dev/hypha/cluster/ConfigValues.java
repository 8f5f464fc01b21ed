package dev.hypha.cluster;

import dev.hypha.spi.internal.DeclaredKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The values of a configuration that does not come from a file, for frameworks with their own sources of settings.
/// They are checked like those of a file. For one thread, and one [#read].
///
/// ```java
/// ClusterConfig config = new ConfigValues().put("concurrency", "64", "the option --slots").read(Map.of());
/// ```
public final class ConfigValues {
    private final Settings settings = new Settings();

    /// How many values a key has.
    public enum Shape {
        /// One value.
        SINGLE,
        /// Values that commas separate.
        LIST,
        /// Named values: `zone=eu-1` at the key `labels`, or `eu-1` at `labels.zone`.
        MAP
    }

    /// Starts without values.
    public ConfigValues() {}

    /// All keys that `docs/configuration.md` lists, and those of further libraries on the class path.
    ///
    /// @return a new map with the shape of each key
    public static Map<String, Shape> keys() {
        Map<String, Shape> keys = new LinkedHashMap<>();
        for (DeclaredKey key : ConfigKeys.all()) {
            keys.put(key.text(), key.isMap() ? Shape.MAP : key.isList() ? Shape.LIST : Shape.SINGLE);
        }
        return keys;
    }

    /// Sets a value, and replaces an earlier one. [#read] reports mistakes.
    ///
    /// @param key for example `drain-timeout`
    /// @param value as in a properties file
    /// @param place where the user wrote it, for messages
    /// @return this
    public ConfigValues put(String key, String value, String place) {
        settings.put(key, List.of(Typed.clean(value)), place);
        return this;
    }

    /// Selects the mode `local` unless a value sets another. Unlike with `mode: local`, coordination then uses the
    /// store that the values name.
    ///
    /// @return this
    public ConfigValues localByDefault() {
        ClusterConfig.defaultToLocal(settings);
        return this;
    }

    /// Checks and converts the values.
    ///
    /// @param otherVariables the environment variables that gave no value; the log warns about those that look like
    ///     misspelt settings
    /// @return the configuration
    /// @throws ConfigException with all problems
    public ClusterConfig read(Map<String, String> otherVariables) {
        ClusterConfig config = ConfigReader.read(settings);
        UnknownVariables.warn(otherVariables, config);
        return config;
    }
}
