package dev.hypha.spi.internal;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Puts a file or a folder in the place of its target, whole or not at all. It flushes nothing, which would take
/// longer than the call of a small file.
public final class FileSaving {
    private static final String DRAFTS = ".hypha-draft-";
    private static final int SWEPT_MAX = 10_000;

    /// The folders in which this process has deleted the drafts of killed ones. To list a folder for each file would
    /// take quadratic time.
    private static final Set<Path> SWEPT = ConcurrentHashMap.newKeySet();

    public enum Way {
        COPY,
        MOVE,
        /// Both have the same bytes on the disk. So that no two files of a program are the same, only one may.
        LINK
    }

    private FileSaving() {}

    /// After an exception, the source and the target are as they were.
    static void save(Path source, Path named, Way way) throws IOException {
        FileTree tree = FileTree.of(source);
        Path target = behindLinks(named);
        Path parent = Objects.requireNonNullElse(target.getParent(), target);
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        sweepOnce(parent);
        boolean exists = Files.exists(target);
        if (exists && Files.isSameFile(source, target)) {
            return;
        } else if (exists) {
            checkReplaceable(tree, target);
        } else if (way == Way.MOVE && rename(source, target)) {
            return;
        }
        NodeFolder drafts = NodeFolder.createOnly(parent, DRAFTS);
        Path draft = drafts.path().resolve("new");
        boolean isMoved = false;
        try {
            isMoved = way == Way.MOVE && rename(source, draft);
            if (!isMoved) {
                tree.copyTo(draft, (from, to) -> place(from, to, way, target.resolve(from.name())));
            }
            replace(draft, target);
        } catch (IOException e) {
            if (isMoved) {
                AtomicFiles.rename(draft, source);
            }
            throw e;
        } finally {
            drafts.close();
        }
    }

    /// A link stays, as it does when a program writes to it.
    private static Path behindLinks(Path target) throws IOException {
        try {
            return target.toRealPath();
        } catch (NoSuchFileException e) {
            if (target.endsWith(".")) { // what does not exist cannot be made under that name
                return behindLinks(Objects.requireNonNull(target.getParent()));
            }
            return Files.isSymbolicLink(target)
                    ? behindLinks(target.resolveSibling(Files.readSymbolicLink(target)))
                    : target;
        }
    }

    private static void replace(Path draft, Path target) throws IOException {
        if (Files.exists(target) && AtomicFiles.isPosix(target)) {
            try {
                Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(target));
            } catch (FileSystemException e) {
                // This file system has one mode for all files.
            }
        }
        if (!Files.isDirectory(target)) {
            AtomicFiles.rename(draft, target);
            return;
        }
        Path old = draft.resolveSibling("old");
        AtomicFiles.rename(target, old); // Java cannot swap two folders in one step
        try {
            AtomicFiles.rename(draft, target);
        } catch (IOException e) {
            AtomicFiles.rename(old, target);
            throw e;
        }
    }

    private static void sweepOnce(Path folder) throws IOException {
        if (SWEPT.size() > SWEPT_MAX) {
            SWEPT.clear();
        }
        if (Files.isReadable(folder) && SWEPT.add(folder)) {
            NodeFolder.deleteLeft(folder, DRAFTS);
        }
    }

    /// A mistaken target, such as the folder of all outputs, must not lose its files.
    private static void checkReplaceable(FileTree tree, Path target) throws IOException {
        if (!Files.isDirectory(target) && !Files.isRegularFile(target)) {
            throw refusal(target, "it is a device or a pipe; write to it with Files.copy(file.path(), stream)");
        } else if (Files.isDirectory(target) != tree.top().isFolder()) {
            throw refusal(target, tree.top().isFolder() ? "it is a file" : "it is a folder; name the file within it");
        } else if (tree.top().isFolder()) {
            Set<String> names = new HashSet<>();
            tree.entries().forEach(each -> names.add(each.name()));
            for (FileTree.Entry each : FileTree.of(target).entries()) {
                if (!names.contains(each.name())) {
                    throw refusal(target, "it has " + each.name() + ", which would be lost; delete it first");
                }
            }
        }
    }

    private static FileSystemException refusal(Path target, String why) {
        return new FileSystemException(target.toString(), null, "HYP-FILE-005 saveAs does not replace it: " + why);
    }

    /// Returns false if the two are on different file systems.
    private static boolean rename(Path from, Path to) throws IOException {
        try {
            AtomicFiles.rename(from, to);
            return true;
        } catch (AtomicMoveNotSupportedException e) {
            return false;
        }
    }

    private static void place(FileTree.Entry from, Path to, Way way, Path replaced) throws IOException {
        if (way != Way.LINK || !link(from.path(), to, replaced)) {
            Files.copy(from.path(), to);
            if (AtomicFiles.isPosix(to)
                    && to.getFileSystem().provider().getScheme().equals("file")) {
                var _ = to.toFile().setWritable(true); // an argument is read-only
            }
        }
    }

    private static boolean link(Path file, Path link, Path replaced) {
        try {
            if (Files.getAttribute(file, "unix:nlink").equals(1)
                    || (Files.exists(replaced) && Files.isSameFile(file, replaced))) {
                Files.createLink(link, file);
                return true;
            }
            return false;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return false; // another file system, or one without links
        }
    }
}
