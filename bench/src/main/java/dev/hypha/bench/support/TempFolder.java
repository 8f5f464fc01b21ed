package dev.hypha.bench.support;

import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A folder for the files of one run, which is deleted afterwards.
///
/// @param path the folder
public record TempFolder(Path path) implements AutoCloseable {
    /// Creates one among the temporary files.
    public static TempFolder create() throws IOException {
        return in(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /// Creates one in a folder.
    public static TempFolder in(Path parent) throws IOException {
        return new TempFolder(Files.createTempDirectory(parent, "hypha-bench"));
    }

    @Override
    public void close() throws IOException {
        NodeFolder.deleteTree(path);
    }
}
