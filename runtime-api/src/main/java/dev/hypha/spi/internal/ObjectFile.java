package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An object of a bucket as the content of a file. It stands for the version that it sees first, so that a call gets
/// the content by which its result is remembered. Thread safe.
public final class ObjectFile implements FilePlace {
    private static final int NAME_BYTES_MAX = 255;

    private final ObjectPath object;
    private final String name;
    private final Runnable deleting;
    private @Nullable StoredObject version;
    private @Nullable Path download;
    private boolean isDeleted;

    /// Loaded with the first download.
    private static final class Downloads {
        static final TemporaryFolder FOLDER = new TemporaryFolder(LocalDisk::defaultFolder, "hypha-downloads-");

        static {
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(FOLDER::close, "hypha-downloads"));
            } catch (IllegalStateException e) {
                // The JVM is ending. The next one deletes the folder.
            }
        }
    }

    ObjectFile(ObjectPath object) {
        this.object = object;
        this.name = object.name();
        this.deleting = () -> {};
    }

    /// One that Hypha does not delete.
    public ObjectFile(StoredObject version) {
        this(version, version.path().name(), () -> {});
    }

    /// A result.
    ///
    /// @param name that of its download
    /// @param deleting removes the object, without blocking
    public ObjectFile(StoredObject version, String name, Runnable deleting) {
        this.object = version.path();
        this.name = name;
        this.version = version;
        this.deleting = deleting;
    }

    ObjectPath object() {
        return object;
    }

    /// Asks the store the first time.
    public synchronized StoredObject version() throws IOException {
        if (isDeleted) {
            throw new NoSuchFileException(name, null, "HYP-FILE-005 " + PlacedFile.GONE);
        } else if (version == null) {
            version = PatientStore.ask(store -> store.stat(object))
                    .orElseThrow(() -> new NoSuchFileException(
                            object.toString(),
                            null,
                            "there is no such object; DataFile.list gives the objects below a prefix"));
        }
        return version;
    }

    /// Refuses a name that an object may have, and a file may not.
    public static void checkName(String name) throws IOException {
        if (name.matches("(?s)\\.{0,2}|.*[/\\x00].*") || name.getBytes(UTF_8).length > NAME_BYTES_MAX) {
            throw new IOException("no file can have the last part of that key as its name; copy it to another key");
        }
    }

    /// Downloads it the first time.
    @Override
    public synchronized Path path() {
        try {
            if (download == null) {
                download = newDownload(name);
            }
            return download;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path newDownload(String fileName) throws IOException {
        StoredObject wanted = version();
        Path folder = Files.createDirectory(Downloads.FOLDER.newPath());
        try {
            Path file = FileTree.within(folder, fileName);
            ObjectTransfers.download(wanted, file);
            return file;
        } catch (IOException e) {
            TemporaryFolder.delete(folder);
            throw e;
        }
    }

    private static void deleteDownload(Path file) {
        TemporaryFolder.delete(Objects.requireNonNull(file.getParent()));
    }

    @Override
    public synchronized boolean isGone() {
        return isDeleted;
    }

    @Override
    public synchronized void saveAs(Path target, FileSaving.Way way) throws IOException {
        if (download != null) {
            FileSaving.save(download, target, way == FileSaving.Way.MOVE ? way : FileSaving.Way.COPY);
            return;
        }
        Path file = newDownload("file");
        try {
            FileSaving.save(file, target, FileSaving.Way.MOVE);
        } finally {
            deleteDownload(file);
        }
    }

    @Override
    public void saveAs(ObjectPath target) throws IOException {
        StoredObject source = version();
        if (!target.equals(object)) {
            PatientStore.change(store -> store.copy(source, target));
        }
    }

    /// Whether the store can show that an object has its content.
    boolean isAlsoAt(ObjectPath other) throws IOException {
        StoredObject own = version();
        return own.hasContentHash()
                && PatientStore.ask(store -> store.stat(other))
                        .equals(Optional.of(new StoredObject(other, own.size(), own.etag())));
    }

    /// Deletes a result, with its download.
    public synchronized void delete() {
        isDeleted = true;
        deleting.run();
        if (download != null) {
            deleteDownload(download);
            download = null;
        }
    }

    @Override
    public String toString() {
        return object.toString();
    }
}
