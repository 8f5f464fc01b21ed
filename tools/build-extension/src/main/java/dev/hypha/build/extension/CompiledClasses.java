package dev.hypha.build.extension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.codehaus.plexus.util.FileUtils;

/// The classes and resources in the `target` of a module. Maven keeps some whose sources are gone, so the gate uses
/// only those that it has made itself from the same inputs, and that no other build has touched since.
final class CompiledClasses {
    private final List<Path> folders;
    private final Path mark;

    CompiledClasses(Path target) {
        folders = List.of(target.resolve("classes"), target.resolve("test-classes"));
        mark = target.resolve("classes-key");
    }

    /// Notes that they were made from the inputs of a key.
    void markWith(String key) throws IOException {
        Files.createDirectories(mark.getParent());
        Files.writeString(mark, stateWith(key));
    }

    void deleteUnlessMarkedWith(String key) throws IOException {
        if (!Files.exists(mark) || !Files.readString(mark).equals(stateWith(key))) {
            delete();
        }
        Files.deleteIfExists(mark); // the build may fail, or be stopped
    }

    /// Leaves the folders empty, because the compiler's plugin warns of a missing one.
    void delete() throws IOException {
        Files.deleteIfExists(mark);
        for (Path folder : folders) {
            if (Files.isDirectory(folder)) {
                FileUtils.cleanDirectory(folder.toFile());
            }
        }
    }

    private String stateWith(String key) throws IOException {
        Hash hash = new Hash().add(key);
        for (Path folder : folders) {
            try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
                for (Path file : files.sorted().toList()) {
                    hash.add(file + " " + Files.getLastModifiedTime(file));
                }
            }
        }
        return hash.hex();
    }
}
