package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.AtomicFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// The folder of a file sink. What only the sink needs is below `.hypha`, in files without the extension of results.
public record SinkFolder(Path path) {
    /// Returns a folder below `.hypha`, and creates it if necessary.
    Path own(String name) throws IOException {
        Path own = path.resolve(".hypha").resolve(name);
        if (!Files.isDirectory(own)) {
            try {
                AtomicFiles.createFolders(own);
            } catch (FileSystemException e) {
                throw new IOException(path + " must be a folder in which this process may write (" + e + ")", e);
            }
        }
        return own;
    }

    /// Writes a small file, which appears whole or not at all, and replaces one with its name.
    public void create(String name, byte[] content) throws IOException {
        Path draft = own("drafts").resolve(UUID.randomUUID() + ".draft");
        try {
            AtomicFiles.publish(Files.write(draft, content, StandardOpenOption.CREATE_NEW), path.resolve(name));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    static List<String> names(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }
}
