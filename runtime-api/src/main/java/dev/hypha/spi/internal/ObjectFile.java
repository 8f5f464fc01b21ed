package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An object of a bucket as the content of a file: one version of it, or whichever the store has at each use. Thread
/// safe.
public final class ObjectFile implements FilePlace {
    private static final int NAME_BYTES_MAX = 255;

    private final ObjectPath object;
    private final String name;
    private final boolean isOneVersion;
    private final Runnable deleting;
    private @Nullable StoredObject lastSeen;
    private @Nullable ObjectDownload download;
    private boolean isDeleted;

    /// Any version, as a path stands for whatever lies there.
    ObjectFile(ObjectPath object) {
        this.object = object;
        this.name = object.name();
        this.isOneVersion = false;
        this.deleting = () -> {};
    }

    /// One version, which Hypha does not delete.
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
        this.isOneVersion = true;
        this.lastSeen = version;
        this.deleting = deleting;
    }

    ObjectPath object() {
        return object;
    }

    /// May ask the store.
    public synchronized StoredObject version() throws IOException {
        if (isDeleted) {
            throw new NoSuchFileException(name, null, "HYP-FILE-005 " + PlacedFile.GONE);
        } else if (lastSeen == null || !isOneVersion) {
            lastSeen = PatientStore.ask(store -> store.stat(object))
                    .orElseThrow(() -> new NoSuchFileException(
                            object.toString(),
                            null,
                            "there is no such object; DataFile.list gives the objects below a prefix"));
        }
        return lastSeen;
    }

    /// Whether its last use has seen a version, and nobody has edited that since.
    public synchronized boolean wasLast(StoredObject version) {
        return version.equals(lastSeen) && editedDownload().isEmpty();
    }

    /// What a program has written at [#path] counts instead of the object.
    synchronized Optional<Path> editedDownload() {
        return Optional.ofNullable(download).filter(ObjectDownload::wasEdited).map(ObjectDownload::path);
    }

    /// Refuses a name that an object may have, and a file may not.
    public static void checkName(String name) throws IOException {
        if (name.matches("(?s)\\.{0,2}|.*[/\\x00].*") || name.getBytes(UTF_8).length > NAME_BYTES_MAX) {
            throw new IOException("no file can have the last part of that key as its name; copy it to another key");
        }
    }

    /// Downloads it, unless that is done.
    @Override
    public synchronized Path path() {
        try {
            StoredObject wanted = version();
            if (download == null || !download.has(wanted)) {
                deleteDownload();
                download = ObjectDownload.of(wanted, name);
            }
            return download.path();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void deleteDownload() {
        Optional.ofNullable(download).ifPresent(ObjectDownload::delete);
        download = null;
    }

    @Override
    public synchronized boolean isGone() {
        return isDeleted;
    }

    @Override
    public synchronized void saveAs(Path target, FileSaving.Way way) throws IOException {
        StoredObject wanted = version();
        if (download != null && download.has(wanted)) {
            FileSaving.save(download.path(), target, way == FileSaving.Way.MOVE ? way : FileSaving.Way.COPY);
            return;
        }
        ObjectDownload own = ObjectDownload.of(wanted, "file");
        try {
            FileSaving.save(own.path(), target, FileSaving.Way.MOVE);
        } finally {
            own.delete();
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
        deleteDownload();
    }

    @Override
    public String toString() {
        return object.toString();
    }
}
