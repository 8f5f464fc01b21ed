package dev.hypha.spi.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Objects;

/// The copy of an object that a program has asked for, in a folder of its own.
///
/// @param file as it has arrived
record ObjectDownload(StoredObject version, FileTree.Entry file) {
    private static final TemporaryFolder FOLDER = new TemporaryFolder(LocalDisk::defaultFolder, "hypha-downloads-");

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(FOLDER::close, "hypha-downloads"));
        } catch (IllegalStateException e) {
            // The JVM is ending. The next one deletes the folder.
        }
    }

    static ObjectDownload of(StoredObject version, String name) throws IOException {
        Path folder = Files.createDirectory(FOLDER.newPath());
        try {
            Path file = FileTree.within(folder, name);
            ObjectTransfers.download(version, file);
            // So that a write within the same tick shows.
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(5)));
            return new ObjectDownload(version, FileTree.of(file).top());
        } catch (IOException e) {
            TemporaryFolder.delete(folder);
            throw e;
        }
    }

    Path path() {
        return file.path();
    }

    boolean has(StoredObject wanted) {
        return version.equals(wanted) && file.isAsListed();
    }

    boolean wasEdited() {
        return Files.exists(path()) && !file.isAsListed();
    }

    void delete() {
        TemporaryFolder.delete(Objects.requireNonNull(path().getParent()));
    }
}
