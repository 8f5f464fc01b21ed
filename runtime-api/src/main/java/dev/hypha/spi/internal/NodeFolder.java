package dev.hypha.spi.internal;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A folder that only one node uses, and only its user can read. It is locked while the node lives, so the next node
/// can delete what a killed one has left.
public final class NodeFolder {
    private static final String LOCK = "lock";

    /// The name of the lock file until it is locked, before which no other process may find it.
    private static final String NEW_LOCK = "lock.new";

    /// For so long, a folder without a lock counts as one that a process is making. Older releases would not make
    /// another if theirs were deleted.
    private static final Duration MAKING_MAX = Duration.ofSeconds(1);

    private static final int ATTEMPTS_MAX = 10;

    /// This JVM's folders by their names. Closing any channel to their lock files would release the locks.
    private static final Map<Path, NodeFolder> OWN = new HashMap<>();

    private final Path path;
    private final FileChannel lock;

    private NodeFolder(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /// Creates a folder, and deletes those with the same prefix that no process holds.
    ///
    /// @param prefix such as `hypha-blobs-`
    public static NodeFolder create(Path parent, String prefix) throws IOException {
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        deleteLeft(parent, prefix);
        return createOnly(parent, prefix);
    }

    /// Deletes the folders with a prefix that no process holds.
    public static void deleteLeft(Path parent, String prefix) throws IOException {
        synchronized (OWN) {
            try (DirectoryStream<Path> others = Files.newDirectoryStream(parent, each -> isTemporary(each, prefix))) {
                others.forEach(NodeFolder::deleteIfLeft);
            }
        }
    }

    static NodeFolder createOnly(Path parent, String prefix) throws IOException {
        synchronized (OWN) {
            for (int attempt = 1; ; attempt++) {
                Path path = Files.createTempDirectory(parent, prefix);
                try {
                    NodeFolder folder = new NodeFolder(path, lock(path));
                    OWN.put(path.getFileName(), folder);
                    return folder;
                } catch (NoSuchFileException e) { // another process has taken it for that of a killed one
                    if (attempt == ATTEMPTS_MAX) {
                        throw e;
                    }
                }
            }
        }
    }

    private static FileChannel lock(Path folder) throws IOException {
        Path first = folder.resolve(NEW_LOCK);
        FileChannel lock = FileChannel.open(first, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            var _ = lock.tryLock();
            Files.move(first, folder.resolve(LOCK));
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /// Whether a name is one that the JDK makes for a temporary file: a prefix and a long random number.
    public static boolean isTemporary(Path path, String prefix) {
        return String.valueOf(path.getFileName()).matches(Pattern.quote(prefix) + "\\d{11,20}");
    }

    private static void deleteIfLeft(Path folder) {
        if (OWN.containsKey(folder.getFileName()) || !Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (FileChannel lock = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
            if (lock.tryLock() != null) {
                delete(folder, lock);
            }
        } catch (NoSuchFileException e) {
            deleteIfEmpty(folder);
        } catch (IOException e) {
            // It belongs to another user, or another process is deleting it.
        }
    }

    /// A process that is killed before it has its lock, or after it has deleted it, leaves a folder without data.
    private static void deleteIfEmpty(Path folder) {
        try {
            Instant changed = Files.getLastModifiedTime(folder).toInstant();
            if (Duration.between(changed, Instant.now()).abs().compareTo(MAKING_MAX) > 0) {
                Files.deleteIfExists(folder.resolve(NEW_LOCK));
                Files.delete(folder);
            }
        } catch (IOException e) {
            // It has files, so it is not such a folder, or its process has gone on.
        }
    }

    /// The lock file goes last, so that a later node finishes a deletion that was cut off. It is closed before, because
    /// NFS keeps an open file under another name, and with it the folder.
    private static void delete(Path folder, FileChannel lock) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, file -> !file.endsWith(LOCK))) {
            for (Path each : files) {
                deleteTree(each);
            }
        }
        lock.close();
        Files.deleteIfExists(folder.resolve(LOCK));
        Files.deleteIfExists(folder);
    }

    /// Deletes a file, or a folder with all that it contains. It does not follow links, and accepts that others delete
    /// the same. If something cannot be deleted, it deletes the rest before it throws.
    public static void deleteTree(Path top) throws IOException {
        List<IOException> failures = new ArrayList<>();
        deleteTree(top, failures);
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private static void deleteTree(Path top, List<IOException> failures) {
        try {
            if (Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
                if (!(Files.isReadable(top) && Files.isWritable(top) && Files.isExecutable(top))) {
                    File folder = top.toFile(); // a program may unpack folders with any mode
                    var _ = folder.setReadable(true) && folder.setWritable(true) && folder.setExecutable(true);
                }
                try (DirectoryStream<Path> files = Files.newDirectoryStream(top)) {
                    files.forEach(each -> deleteTree(each, failures));
                }
            }
            Files.delete(top);
        } catch (NoSuchFileException e) {
            // It is gone already.
        } catch (IOException e) {
            failures.add(e);
        }
    }

    /// Deletes all folders of this JVM, which is about to halt without closing its nodes.
    public static void closeAll() {
        synchronized (OWN) {
            List.copyOf(OWN.values()).forEach(NodeFolder::close);
        }
    }

    /// Where the folder is.
    public Path path() {
        return path;
    }

    /// Deletes the folder as far as it can.
    public void close() {
        synchronized (OWN) {
            try (lock) {
                delete(path, lock);
            } catch (IOException e) {
                // The next node deletes the rest.
            }
            OWN.remove(path.getFileName());
        }
    }
}
