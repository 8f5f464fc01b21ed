package dev.hypha.blobs.internal.files;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.FileCarrier.Trouble;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;

/// Where a node keeps the files that it has received. Thread safe.
final class FileDisk {
    final LongAdder received = new LongAdder();

    private final NodeId node;
    private final Path parent;
    private final TemporaryFolder folder;

    FileDisk(NodeId node, Path parent) {
        this.node = node;
        this.parent = parent;
        this.folder = new TemporaryFolder(() -> parent, FileCarrier.FOLDERS);
    }

    Path newPath() throws IOException {
        return folder.newPath();
    }

    long freeBytes() throws IOException {
        return LocalDisk.freeBytes(folder.path());
    }

    void checkRoom(FileReference file) throws IOException {
        long free = freeBytes();
        if (file.bytes() > free) {
            throw tooLarge(file.name(), file.bytes(), free);
        }
    }

    Trouble tooLarge(String what, long bytes, long free) {
        return new Trouble(
                false,
                what + " needs " + MemorySizes.text(bytes) + ", and node " + node + " has " + MemorySizes.text(free)
                        + " free in " + parent + "; make room there, or set blobs.folder or java.io.tmpdir");
    }

    Trouble beyondLimit(String what, long bytes, long limit) {
        return new Trouble(
                false,
                what + " needs " + MemorySizes.text(bytes) + ", and node " + node + " may use "
                        + MemorySizes.text(limit) + "; raise blobs.file-bytes");
    }

    Trouble trouble(FileReference file, Throwable cause) {
        return new Trouble(
                false,
                "node " + node + " cannot write " + file.name() + " to " + parent + ": "
                        + (cause instanceof IOException e ? FileTrouble.of(e) : cause));
    }

    void close() {
        folder.close();
    }
}
