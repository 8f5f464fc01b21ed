package dev.hypha.checkpoint;

import dev.hypha.checkpoint.spi.SealedPiece;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.StoreFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;

/// An open temporary file beside the file that it will become. It is flushed and then renamed.
///
/// @param temporary its path
/// @param file the path of the final file
/// @param channel the open channel
record TemporaryFile(Path temporary, Path file, FileChannel channel) {
    /// The prefix of its name.
    static final String PREFIX = "~";

    /// Its whole name. Editors begin their own files with the prefix too.
    static final Pattern NAME = Pattern.compile(PREFIX + "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final int FOLDER_ATTEMPTS = 100;

    /// Closes the file and deletes it if it still exists. If this fails, the store deletes it when it is next
    /// opened.
    void discard() {
        try (channel) {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            return;
        }
    }

    /// Writes a temporary file beside `file`.
    static TemporaryFile write(DiskWriter disk, Path file, SealedPiece piece) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return writeBeside(disk, file, piece);
            } catch (NoSuchFileException e) {
                // Another process may have deleted the folder with its last piece: then this
                // tries again.
                if (attempt == FOLDER_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static TemporaryFile writeBeside(DiskWriter disk, Path file, SealedPiece piece) throws IOException {
        Path folder = parent(file);
        StoreFiles.createFolderWithin(folder, FileCheckpointStore::hasPieces);
        Path temporary = folder.resolve(PREFIX + UUID.randomUUID());
        return new TemporaryFile(temporary, file, disk.write(temporary, piece));
    }

    /// Flushes a folder. If the folder no longer exists, another process has deleted the pieces that were just
    /// stored there.
    static void flushUnlessGone(Path folder) throws IOException {
        try {
            AtomicFiles.flushFolder(folder);
        } catch (NoSuchFileException e) {
            return;
        }
    }

    static Path parent(Path path) {
        Path parent = path.getParent();
        if (parent == null) {
            throw new IllegalStateException(path + " has no parent");
        }
        return parent;
    }
}
