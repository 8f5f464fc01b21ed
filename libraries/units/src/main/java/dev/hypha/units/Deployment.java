package dev.hypha.units;

import dev.hypha.spi.UnitNames;
import dev.hypha.units.internal.Bundle;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The files and settings of one version of a unit. Immutable.
///
/// ```java
/// Deployment.of("shop:2", Path.of("shop.jar"), Path.of("lib/jackson-core.jar")).setting("currency", "EUR")
/// ```
public final class Deployment {
    private final String version;
    private final String kind;
    private final List<Map.Entry<String, Path>> files;
    private final Map<String, String> options;
    private final Map<String, String> settings;

    private Deployment(
            String version,
            String kind,
            List<Map.Entry<String, Path>> files,
            Map<String, String> options,
            Map<String, String> settings) {
        this.version = version;
        this.kind = kind;
        this.files = files;
        this.options = options;
        this.settings = settings;
    }

    /// Describes a version.
    ///
    /// @param version such as `shop:2`
    /// @param files jars and folders of classes, in the order of a class path; or one file that ends with `.wasm`
    /// @return the deployment
    /// @throws IllegalArgumentException if the version or the files are missing
    public static Deployment of(String version, Path... files) {
        if (!UnitNames.isPinned(UnitNames.checked(version))) {
            throw new IllegalArgumentException(
                    "HYP-UNIT-009 '" + version + "' has no version; write one such as " + version + ":1");
        } else if (files.length == 0) {
            throw new IllegalArgumentException("HYP-UNIT-009 " + version + " has no files; name its jars or module");
        }
        boolean isModule = files[0].toString().toLowerCase(Locale.ROOT).endsWith(".wasm");
        Deployment all = new Deployment(version, isModule ? "wasm" : "java", List.of(), Map.of(), Map.of());
        for (Path each : files) {
            all = all.file(String.valueOf(each.toAbsolutePath().normalize().getFileName()), each);
        }
        return all;
    }

    /// Adds a setting, which the unit's `NodeSetup`s or the module's configuration can read. Everyone who can read a
    /// worker's disk can read it, so give secrets to the nodes instead.
    ///
    /// @param name its name
    /// @param value its value
    /// @return the new deployment
    public Deployment setting(String name, String value) {
        return new Deployment(version, kind, files, options, with(settings, name, value));
    }

    /// Names another [dev.hypha.units.spi.UnitKind].
    ///
    /// @param other its name
    /// @return the new deployment
    public Deployment kind(String other) {
        return new Deployment(version, other, files, options, settings);
    }

    /// Adds an option of the kind.
    ///
    /// @param name its name
    /// @param value its value
    /// @return the new deployment
    public Deployment option(String name, String value) {
        return new Deployment(version, kind, files, with(options, name, value), settings);
    }

    /// Adds a file.
    ///
    /// @param name the name that the kind sees
    /// @param file the content
    /// @return the new deployment
    public Deployment file(String name, Path file) {
        var all = Stream.concat(files.stream(), Stream.of(Map.entry(name, file)));
        return new Deployment(version, kind, all.toList(), options, settings);
    }

    private static Map<String, String> with(Map<String, String> map, String name, String value) {
        Map<String, String> changed = new HashMap<>(map);
        changed.put(name, value);
        return Map.copyOf(changed);
    }

    /// The name with the version.
    ///
    /// @return such as `shop:2`
    public String version() {
        return version;
    }

    Bundle read() {
        return Bundle.read(kind, files, options, settings);
    }
}
