package dev.hypha.testkit.internal;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The data that releases have written for the module whose tests run. `testing/compatibility/write-fixtures` makes it.
public final class Fixtures {
    private static final Path RELEASED = Path.of("src", "test", "resources", "released");

    private Fixtures() {}

    /// The files of a name, one for each release that has written it.
    public static List<Path> named(String name) throws IOException {
        try (Stream<Path> releases = Files.list(RELEASED)) {
            return releases.map(each -> each.resolve(name))
                    .filter(Files::exists)
                    .sorted()
                    .toList();
        }
    }

    /// Unpacks a zip file into a folder.
    public static void unpack(Path archive, Path folder) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            copy(zip.getPath("/"), folder);
        }
    }

    /// Copies the content of a folder into another one.
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Path copy = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(each, copy);
                }
            }
        }
    }

    /// A new folder for what a writer needs beside its fixture. Its path is relative, and so names no machine.
    public static Path scratch() throws IOException {
        return Files.createTempDirectory(Path.of("target"), "writer");
    }
}
