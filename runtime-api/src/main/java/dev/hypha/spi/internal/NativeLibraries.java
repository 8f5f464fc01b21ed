package dev.hypha.spi.internal;

import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Explains why a native library that a jar has unpacked cannot be loaded.
public final class NativeLibraries {
    /// RocksDB would wait for ever at a second attempt.
    private static final Map<String, String> UNLINKED = new HashMap<>();

    private NativeLibraries() {}

    /// Loads a library that its jar unpacks to `java.io.tmpdir`.
    ///
    /// @return the problem with its remedy, or empty if it is loaded
    public static synchronized Optional<String> load(String name, Loader loader) {
        if (UNLINKED.containsKey(name)) {
            return Optional.of(UNLINKED.get(name));
        }
        try {
            loader.load();
            return Optional.empty();
        } catch (Exception | LinkageError e) {
            String problem = problem(
                    name,
                    Path.of(System.getProperty("java.io.tmpdir")),
                    "-Djava.io.tmpdir",
                    Objects.requireNonNullElse(e.getCause(), e).toString());
            if (e instanceof LinkageError) {
                UNLINKED.put(name, problem);
            }
            return Optional.of(problem);
        }
    }

    /// The method of a library that loads it.
    @FunctionalInterface
    public interface Loader {
        void load() throws Exception;
    }

    /// The message for a failure.
    ///
    /// @param setting chooses the folder into which the library is unpacked
    /// @param said the text of the failure
    public static String problem(String name, Path folder, String setting, String said) {
        return "HYP-RUN-017 the native library of " + name + " cannot be loaded"
                + troubleOf(folder)
                        .map(trouble ->
                                ", because " + folder + " " + trouble + "; choose another folder with " + setting)
                        .orElse(" on " + System.getProperty("os.name") + " " + System.getProperty("os.arch") + " ("
                                + said + "); docs/systems.md lists the systems that have it");
    }

    private static Optional<String> troubleOf(Path folder) {
        try {
            Path probe = Files.createTempFile(folder, "hypha-probe", "");
            try {
                Files.write(probe, new byte[1]);
                return probe.toFile().setExecutable(true) && !Files.isExecutable(probe)
                        ? Optional.of("is mounted noexec")
                        : Optional.empty();
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return Optional.of("cannot be written (" + FileTrouble.of(e) + ")");
        }
    }
}
