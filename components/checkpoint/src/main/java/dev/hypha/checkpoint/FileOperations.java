package dev.hypha.checkpoint;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Operations that some file systems refuse. Tests override them to behave like such a file system.
class FileOperations {
    private static final Logger LOG = LoggerFactory.getLogger(FileOperations.class);

    /// The content of a folder, or nothing if there is no such folder.
    List<Path> children(Path folder) throws IOException {
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
            List<Path> children = new ArrayList<>();
            stream.forEach(children::add);
            return List.copyOf(children);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        }
    }

    /// The content of a folder that may belong to others: nothing if this process has no right to read it.
    final List<Path> childrenUnlessDenied(Path folder) throws IOException {
        try {
            return children(folder);
        } catch (AccessDeniedException e) {
            LOG.debug("{} cannot be read, and is ignored", folder, e);
            return List.of();
        }
    }

    /// Creates a hard link.
    void link(Path link, Path existing) throws IOException {
        Files.createLink(link, existing);
    }

    /// Deletes a file if it exists.
    void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }
}
