package dev.hypha.spi.internal;

import dev.hypha.spi.FileContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A file or folder of this machine, and how it may be saved. Thread safe.
public final class LocalFile implements FileContent {
    private static final String GONE = "this result is gone; save it before its scope or its runtime is closed";

    private final String name;
    private final Path firstPath;
    private final Lock saving = new ReentrantLock();
    private final AtomicInteger readers = new AtomicInteger();
    private volatile Path path;
    private volatile FileSaving.Way way;
    private final Runnable whenMoved;

    private LocalFile(String name, Path path, FileSaving.Way way, Runnable whenMoved) {
        this.name = name;
        this.firstPath = path;
        this.path = path;
        this.way = way;
        this.whenMoved = whenMoved;
    }

    /// One that Hypha has not made, and so leaves as it is.
    public static LocalFile ofProgram(Path path) {
        Path absolute = path.toAbsolutePath();
        String name = Objects.toString(absolute.normalize().getFileName(), "root");
        return new LocalFile(name, absolute, FileSaving.Way.COPY, () -> {});
    }

    /// A result in a temporary folder.
    ///
    /// @param whenMoved deletes that folder
    public static LocalFile ofResult(String name, Path path, Runnable whenMoved) {
        return new LocalFile(name, path, FileSaving.Way.MOVE, whenMoved);
    }

    /// A result that a scope remembers.
    public static LocalFile ofRemembered(String name, Path path) {
        return new LocalFile(name, path, FileSaving.Way.LINK, () -> {});
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Path path() {
        return path;
    }

    /// Keeps it at its path for a call that has it as an argument.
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
        return way == FileSaving.Way.MOVE && !Files.exists(path);
    }

    /// Says for people why it cannot be read.
    public String trouble(IOException cause) {
        return isDeletedResult() ? name + " cannot be read: " + GONE : FileTree.trouble(path, cause);
    }

    @Override
    public void saveAs(Path target) throws IOException {
        saving.lock();
        try {
            if (isDeletedResult()) {
                throw new NoSuchFileException(path.toString(), null, "HYP-FILE-005 " + GONE);
            }
            FileSaving.Way now = way == FileSaving.Way.MOVE && readers.get() > 0 ? FileSaving.Way.COPY : way;
            FileSaving.save(path, target, now);
            if (now == FileSaving.Way.MOVE) {
                path = target;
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

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LocalFile file && firstPath.equals(file.firstPath);
    }

    @Override
    public int hashCode() {
        return firstPath.hashCode();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
