package dev.hypha.spi.internal;

import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A [NodeFolder] that is created on first use, and again if a cleaner of temporary files has deleted it. Thread safe.
public final class TemporaryFolder {
    private final Supplier<Path> parent;
    private final String prefix;
    private final AtomicLong names = new AtomicLong();
    private @Nullable NodeFolder folder;
    private boolean closed;

    /// Creates nothing yet.
    ///
    /// @param prefix such as `hypha-blobs-`
    public TemporaryFolder(Supplier<Path> parent, String prefix) {
        this.parent = parent;
        this.prefix = prefix;
    }

    public synchronized Path path() throws IOException {
        if (closed) {
            throw new IOException("the node is closed");
        }
        if (folder != null && !Files.isDirectory(folder.path())) {
            folder.close();
            folder = null;
        }
        if (folder == null) {
            folder = NodeFolder.create(parent.get().toAbsolutePath(), prefix);
        }
        return folder.path();
    }

    /// A path within it that nothing has had before. It is not created.
    public Path newPath() throws IOException {
        return path().resolve(Long.toString(names.incrementAndGet()));
    }

    /// Deletes something within such a folder. A failure is a warning, as the end of the node tries again.
    public static void delete(Path tree) {
        try {
            NodeFolder.deleteTree(tree);
        } catch (IOException e) {
            NodeLog.of(TemporaryFolder.class).warn("HYP-FILE-002 {} cannot be deleted: {}", tree, FileTrouble.of(e));
        }
    }

    /// Deletes it for good.
    public synchronized void close() {
        closed = true;
        if (folder != null) {
            folder.close();
        }
    }
}
