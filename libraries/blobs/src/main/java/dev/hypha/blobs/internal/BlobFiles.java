package dev.hypha.blobs.internal;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The blobs of one node. Equal ones share a file, which stays while anybody holds it. Thread safe.
final class BlobFiles {
    private final Path parent;
    private final Map<String, Integer> holders = new HashMap<>();
    private final TemporaryFolder folder;

    BlobFiles(Path parent) {
        this.parent = parent;
        this.folder = new TemporaryFolder(() -> parent, "hypha-blobs-");
    }

    /// The room on the disk.
    long freeBytes() {
        return LocalDisk.freeBytes(parent);
    }

    /// Creates an empty file that [#add] can turn into a blob.
    Path newDraft() throws IOException {
        return Files.createTempFile(folder.path(), "draft-", "");
    }

    /// Holds a blob. It replaces an equal one, which may be damaged.
    synchronized void add(String digest, Path draft) throws IOException {
        AtomicFiles.rename(draft, path(digest));
        holders.merge(digest, 1, Integer::sum);
    }

    synchronized void release(String digest) {
        if (holders.computeIfPresent(digest, (_, count) -> count == 1 ? null : count - 1) == null) {
            try {
                delete(path(digest));
            } catch (IOException e) {
                // Its folder is gone.
            }
        }
    }

    Path path(String digest) throws IOException {
        return folder.path().resolve(digest);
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

    void close() {
        folder.close();
    }
}
