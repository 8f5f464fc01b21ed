package dev.hypha.cli.internal.classpath;

import dev.hypha.spi.internal.AtomicFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Where the original of a copied jar lies. It is a file beside the copy, so each JVM of this machine finds it, and no
/// other does.
public final class JarOrigin {
    private JarOrigin() {}

    /// Lets the classes of a copy report the place of its original.
    public static void note(Path copy, Path original) throws IOException {
        AtomicFiles.replace(fileOf(copy), original.toRealPath().toUri().toASCIIString(), AtomicFiles.USUAL);
    }

    /// Lets them report the place of the copy again.
    public static void forget(Path copy) throws IOException {
        Files.deleteIfExists(fileOf(copy));
    }

    /// Gives a further copy the same origin, if the first has one.
    public static void pass(Path copy, Path further) throws IOException {
        if (Files.exists(fileOf(copy))) {
            Files.copy(fileOf(copy), fileOf(further));
        }
    }

    static Optional<URL> of(Path jar) {
        try {
            return Optional.of(URI.create(Files.readString(fileOf(jar))).toURL());
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Path fileOf(Path jar) {
        return jar.resolveSibling(jar.getFileName() + ".hypha-origin");
    }
}
