package dev.hypha.samples.workers;

import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Removes the temporary folders of workers.
public final class Folders {
    private static final int DELETION_ATTEMPTS = 10;

    private Folders() {}

    /// Deletes a folder, while other processes may still write to it or delete it too.
    public static void delete(Path folder) {
        for (int attempt = 0; attempt < DELETION_ATTEMPTS && Files.exists(folder); attempt++) {
            try {
                NodeFolder.deleteTree(folder);
            } catch (IOException e) {
                // The folder has changed meanwhile, so the next attempt lists it again.
            }
        }
    }
}
