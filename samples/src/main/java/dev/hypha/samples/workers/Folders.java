package dev.hypha.samples.workers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// Removes the temporary folders of workers.
public final class Folders {
    private static final int DELETION_ATTEMPTS = 10;

    private Folders() {}

    /// Deletes a folder, while other processes may still write to it or delete it too.
    public static void delete(Path folder) {
        for (int attempt = 0; attempt < DELETION_ATTEMPTS && Files.exists(folder); attempt++) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(each);
                }
            } catch (IOException | UncheckedIOException e) {
                // The folder has changed meanwhile, so the next attempt lists it again.
            }
        }
    }
}
