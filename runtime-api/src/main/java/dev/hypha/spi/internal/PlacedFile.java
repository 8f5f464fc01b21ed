package dev.hypha.spi.internal;

import dev.hypha.spi.FileContent;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A file of this machine or an object of a bucket, and how it may be saved. Thread safe.
public final class PlacedFile implements FileContent {
    static final String GONE = "this result is gone; save it before its scope or its runtime is closed";

    private final String name;

    /// Its first [Path] or [ObjectPath].
    private final Object identity;

    private final Lock saving = new ReentrantLock();
    private final AtomicInteger readers = new AtomicInteger();
    private volatile FilePlace place;
    private volatile FileSaving.Way way;
    private final Runnable whenMoved;

    @FunctionalInterface
    private interface Saving {
        void save(FileSaving.Way way) throws IOException;
    }

    private PlacedFile(String name, FilePlace place, FileSaving.Way way, Runnable whenMoved) {
        this.name = name;
        this.identity = place instanceof ObjectFile file ? file.object() : place.path();
        this.place = place;
        this.way = way;
        this.whenMoved = whenMoved;
    }

    /// Returns what a [dev.hypha.DataFile] stands for.
    ///
    /// @throws IllegalStateException if it is on its way
    static PlacedFile of(FileContent content) {
        if (content instanceof FileReference reference) {
            throw reference.onItsWay();
        }
        return (PlacedFile) content;
    }

    /// One that Hypha has not made, and so leaves as it is.
    public static PlacedFile ofProgram(Path path) {
        Path absolute = path.toAbsolutePath();
        String name = Objects.toString(absolute.normalize().getFileName(), "root");
        return new PlacedFile(name, new FilePlace.OnDisk(absolute), FileSaving.Way.COPY, () -> {});
    }

    static PlacedFile ofProgram(ObjectPath object) {
        return new PlacedFile(object.name(), new ObjectFile(object), FileSaving.Way.COPY, () -> {});
    }

    static PlacedFile ofProgram(StoredObject object) {
        return new PlacedFile(object.path().name(), new ObjectFile(object), FileSaving.Way.COPY, () -> {});
    }

    /// A result in a temporary place.
    ///
    /// @param whenMoved frees that place
    public static PlacedFile ofResult(String name, FilePlace place, Runnable whenMoved) {
        return new PlacedFile(name, place, FileSaving.Way.MOVE, whenMoved);
    }

    /// A result that a scope remembers.
    public static PlacedFile ofRemembered(String name, FilePlace place) {
        return new PlacedFile(name, place, FileSaving.Way.LINK, () -> {});
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Path path() {
        return place().path();
    }

    public FilePlace place() {
        FilePlace known = place;
        return known instanceof ObjectFile object
                ? object.editedDownload().<FilePlace>map(FilePlace.OnDisk::new).orElse(known)
                : known;
    }

    /// Does not block.
    boolean isOnDisk() {
        return place instanceof FilePlace.OnDisk;
    }

    /// Keeps it in its place for a call that has it as an argument.
    ///
    /// @return ends that
    public Runnable pin() {
        saving.lock();
        try {
            readers.incrementAndGet();
            return readers::decrementAndGet;
        } finally {
            saving.unlock();
        }
    }

    private boolean isDeletedResult() {
        return way == FileSaving.Way.MOVE && place.isGone();
    }

    /// Says for people why it cannot be read.
    public String trouble(IOException cause) {
        if (isDeletedResult()) {
            return name + " cannot be read: " + GONE;
        }
        return switch (place) {
            case FilePlace.OnDisk(Path path) -> FileTree.trouble(path, cause);
            case ObjectFile object ->
                object + " cannot be read: "
                        + (cause instanceof FileSystemException e ? e.getReason() : cause.getMessage());
        };
    }

    @Override
    public void saveAs(Path target) throws IOException {
        FileLocations.warnIfMeantForBucket(target);
        save(new FilePlace.OnDisk(target), now -> place().saveAs(target, now));
    }

    /// A finished batch that runs again finds most of its outputs in place.
    void saveAs(ObjectPath target) throws IOException {
        FileLocations.checkBucket(target);
        save(new ObjectFile(target), now -> {
            FilePlace source = place();
            if (!(now == FileSaving.Way.LINK && source instanceof ObjectFile kept && kept.isAlsoAt(target))) {
                source.saveAs(target);
            }
        });
    }

    private void save(FilePlace target, Saving writing) throws IOException {
        saving.lock();
        try {
            if (isDeletedResult()) {
                throw new NoSuchFileException(place.toString(), null, "HYP-FILE-005 " + GONE);
            }
            FileSaving.Way now = way == FileSaving.Way.MOVE && readers.get() > 0 ? FileSaving.Way.COPY : way;
            writing.save(now);
            if (now == FileSaving.Way.MOVE) {
                place = target;
                way = FileSaving.Way.COPY;
                whenMoved.run();
            }
        } finally {
            saving.unlock();
        }
    }

    /// Moves a result that the program has not got yet to the folder of a scope that remembers it.
    public void rememberAs(Path target) throws IOException {
        saveAs(target);
        way = FileSaving.Way.LINK;
    }

    /// The same for a scope that remembers in a bucket.
    public StoredObject rememberAs(ObjectPath target) throws IOException {
        if (place instanceof FilePlace.OnDisk(Path path)
                && FileTree.of(path).top().kind() != FileTree.Kind.FILE) {
            throw new IOException(name + " is a folder or an executable file, which no object can be; pack it");
        }
        saveAs(target);
        way = FileSaving.Way.LINK;
        StoredObject kept = new ObjectFile(target).version();
        place = new ObjectFile(kept);
        return kept;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PlacedFile file && identity.equals(file.identity);
    }

    @Override
    public int hashCode() {
        return identity.hashCode();
    }

    @Override
    public String toString() {
        return place.toString();
    }
}
