package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/// An argument that has arrived, and how calls get it. The first call gets the files themselves, which is all that most
/// arguments need. Later ones get copies of small files, and hard links to large ones. So each may delete its own.
///
/// The files are read-only, but root can write to them. Then later calls fetch them again, and those that share a
/// link fail. Thread safe.
final class StoredTree {
    private static final long COPIED_BYTES_MAX = 16 << 20;

    private final FileTree tree;
    private final List<Inode> inodes = new ArrayList<>();

    /// Has a link to each shared file, by its number, because all calls may have moved or deleted their own.
    private final Path ownLinks;

    private boolean isLent;
    private boolean isLinked;
    private boolean isDamaged;

    /// One file, with what the system has of these two.
    ///
    /// @param statusTime shows a write even if its program has set the other time back, but changes with each link
    private record Inode(FileTree.Entry file, Optional<Object> key, Optional<Object> statusTime) {}

    /// Makes the files read-only. They get a time in the past, so that a write within the same tick shows.
    ///
    /// @param ownLinks a folder that it may create
    StoredTree(Path top, Path ownLinks) throws IOException {
        this.ownLinks = ownLinks;
        FileTime past = FileTime.from(Instant.now().minusSeconds(5));
        for (FileTree.Entry each : FileTree.of(top).entries()) {
            if (!each.isFolder()) {
                Files.setLastModifiedTime(each.path(), past);
                if (AtomicFiles.isPosix(top)) { // Windows would not delete it
                    var _ = each.path().toFile().setReadOnly();
                }
            }
        }
        tree = FileTree.of(top);
        for (FileTree.Entry each : tree.entries()) {
            if (!each.isFolder()) {
                Object key = Files.readAttributes(each.path(), BasicFileAttributes.class)
                        .fileKey();
                inodes.add(new Inode(each, Optional.ofNullable(key), statusTimeOf(each.path())));
            }
        }
    }

    private static Optional<Object> statusTimeOf(Path file) {
        try {
            return Optional.of(Files.getAttribute(file, "unix:ctime"));
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    /// Whether a function has changed or deleted it, or a cleaner of temporary files has.
    synchronized boolean isDamaged() {
        isDamaged = isDamaged
                || !Files.exists(tree.top().path())
                || inodes.stream()
                        .anyMatch(each -> !each.file.isAsListed()
                                || !(isLinked || each.statusTime.equals(statusTimeOf(each.file.path()))));
        return isDamaged;
    }

    /// Makes the path of one more call.
    @FunctionalInterface
    interface Place {
        Path create() throws IOException;
    }

    /// Returns the top of a call's own tree; empty if this one is damaged.
    Optional<Path> open(Place place) throws IOException {
        boolean links;
        synchronized (this) {
            if (isDamaged()) {
                return Optional.empty();
            } else if (!isLent) {
                isLent = true;
                return Optional.of(tree.top().path());
            }
            links = tree.room() > COPIED_BYTES_MAX;
            if (links && !isLinked) {
                makeOwnLinks();
            }
        }
        Path top = place.create();
        try {
            tree.copyTo(top, (from, to) -> {
                if (!links || !link(from.path(), to)) {
                    Files.copy(from.path(), to);
                }
            });
        } catch (IOException e) {
            if (!isDamaged()) {
                throw e;
            }
        }
        return Optional.of(top).filter(_ -> !isDamaged()); // the first call may have written meanwhile
    }

    private void makeOwnLinks() throws IOException {
        Files.createDirectory(ownLinks);
        isLinked = true;
        for (int i = 0; i < inodes.size(); i++) {
            var _ = link(inodes.get(i).file.path(), ownLink(i));
        }
    }

    private Path ownLink(int number) {
        return ownLinks.resolve(Integer.toString(number));
    }

    synchronized void deleteOwnLinks() {
        if (isLinked) {
            TemporaryFolder.delete(ownLinks);
        }
    }

    private static boolean link(Path file, Path link) {
        try {
            Files.createLink(link, file);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false; // a file system without links
        }
    }

    /// Whether a function has written to a file that calls share.
    synchronized boolean wasOverwritten() {
        return isLinked && IntStream.range(0, inodes.size()).anyMatch(i -> differs(inodes.get(i), ownLink(i)));
    }

    boolean isWholeAt(Path top) {
        return inodes.stream().allMatch(each -> {
            File file = top.resolve(each.file.name()).toFile();
            return file.isFile() && file.length() == each.file.bytes();
        });
    }

    private static boolean differs(Inode inode, Path name) {
        try {
            BasicFileAttributes now = Files.readAttributes(name, BasicFileAttributes.class);
            return Objects.equals(now.fileKey(), inode.key.orElse(null))
                    && (now.size() != inode.file.bytes()
                            || !now.lastModifiedTime().equals(inode.file.modified()));
        } catch (IOException e) {
            return false;
        }
    }
}
