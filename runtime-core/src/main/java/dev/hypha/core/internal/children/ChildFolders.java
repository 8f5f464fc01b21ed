package dev.hypha.core.internal.children;

import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The folder in which the children of a library have theirs. It is created on first use. Thread safe.
public final class ChildFolders implements AutoCloseable {
    private final Path parent;
    private final String prefix;
    private @Nullable NodeFolder folder;

    /// @param prefix such as `hypha-sql-`
    public ChildFolders(Path parent, String prefix) {
        this.parent = parent;
        this.prefix = prefix;
    }

    /// Where the folder is.
    ///
    /// @throws UncheckedIOException if it cannot be created
    public synchronized Path path() {
        try {
            if (folder == null || !Files.isDirectory(folder.path())) { // systems clean their temporary files
                close();
                folder = NodeFolder.create(Files.createDirectories(parent).toRealPath(), prefix);
            }
            return folder.path();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        if (folder != null) {
            folder.close();
        }
    }
}
