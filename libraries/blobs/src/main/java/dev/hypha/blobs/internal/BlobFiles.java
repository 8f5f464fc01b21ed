package dev.hypha.blobs.internal;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The blobs of one node. Equal ones share a file, which stays while anybody holds it. Thread safe.
final class BlobFiles {
    private final Path parent;
    private final Map<String, Integer> holders = new HashMap<>();
    private @Nullable NodeFolder folder;
    private boolean closed;

    BlobFiles(Path parent) {
        this.parent = parent;
    }

    /// Creates the folder on first use, and again if a cleaner of temporary files has deleted it.
    private synchronized Path folder() throws IOException {
        if (closed) {
            throw new IOException("the node is closed");
        }
        if (folder != null && !Files.isDirectory(folder.path())) {
            folder.close();
            folder = null;
        }
        if (folder == null) {
            folder = NodeFolder.create(parent, "hypha-blobs-");
        }
        return folder.path();
    }

    /// The room on the disk.
    long freeBytes() {
        return parent.toFile().getUsableSpace();
    }

    /// Creates an empty file that [#add] can turn into a blob.
    Path newDraft() throws IOException {
        return Files.createTempFile(folder(), "draft-", "");
    }

    /// Holds a blob. It replaces an equal one, which may be damaged.
    synchronized void add(String digest, Path draft) throws IOException {
        AtomicFiles.rename(draft, path(digest));
        holders.merge(digest, 1, Integer::sum);
    }

    synchronized void release(String digest) {
        if (holders.computeIfPresent(digest, (_, count) -> count == 1 ? null : count - 1) == null && folder != null) {
            delete(folder.path().resolve(digest));
        }
    }

    Path path(String digest) throws IOException {
        return folder().resolve(digest);
    }

    static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            NodeLog.of(BlobFiles.class).warn("HYP-SHARE-002 {} cannot be deleted: {}", file, FileTrouble.of(e));
        }
    }

    /// Says why the disk has refused, and what to do.
    String trouble(IOException cause) {
        return "cannot write to " + parent + ": " + FileTrouble.of(cause) + "; make room there, or set blobs.folder";
    }

    synchronized void close() {
        closed = true;
        if (folder != null) {
            folder.close();
        }
    }
}
