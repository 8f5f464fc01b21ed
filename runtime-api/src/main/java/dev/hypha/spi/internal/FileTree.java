package dev.hypha.spi.internal;

import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A file, or a folder with all that it contains, as it was listed. A link stands for its target.
///
/// @param entries the top first, and each folder before its content, in the order of the names
public record FileTree(List<Entry> entries) {
    /// What the smallest file or folder takes on a disk.
    public static final long BLOCK_BYTES = 4096;

    /// Begins the name of the folder that a program has for its results within a common one. No tree includes that.
    public static final String COMMON_RESULTS = ".hypha-results-";

    public enum Kind {
        FOLDER,
        FILE,
        PROGRAM
    }

    /// One file or folder.
    ///
    /// @param name its path below the top, with `/`; empty for the top
    /// @param bytes 0 for a folder
    public record Entry(String name, Path path, Kind kind, long bytes, FileTime modified) {
        public boolean isFolder() {
            return kind == Kind.FOLDER;
        }

        /// Whether a file still has its size and its time.
        public boolean isAsListed() {
            try {
                BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
                return isFolder()
                        || (now.size() == bytes && now.lastModifiedTime().equals(modified));
            } catch (IOException e) {
                return false;
            }
        }
    }

    public FileTree {
        entries = List.copyOf(entries);
    }

    /// Lists a file or a folder.
    ///
    /// @throws IOException also for a device, a pipe, and a link that leads out of the folder or in a circle
    public static FileTree of(Path path) throws IOException {
        List<Entry> entries = new ArrayList<>();
        list(path, "", path.toRealPath(), new HashSet<>(), entries);
        return new FileTree(entries);
    }

    private static void list(Path path, String name, Path boundary, Set<Path> above, List<Entry> entries)
            throws IOException {
        if (Files.isSymbolicLink(path) && !path.toRealPath().startsWith(boundary)) {
            throw refusal(path, "it is a link that leads out of its folder; pass its target as a DataFile of its own");
        }
        checkName(path);
        BasicFileAttributes found = attributesOf(path);
        if (found.isRegularFile()) {
            boolean isProgram = found instanceof PosixFileAttributes posix
                    && posix.permissions().contains(PosixFilePermission.OWNER_EXECUTE);
            entries.add(new Entry(
                    name, path, isProgram ? Kind.PROGRAM : Kind.FILE, found.size(), found.lastModifiedTime()));
            return;
        } else if (!found.isDirectory()) {
            throw refusal(path, "it is neither a file nor a folder");
        }
        Path real = path.toRealPath();
        if (!above.add(real)) {
            throw refusal(path, "it is a link to a folder that contains it");
        }
        entries.add(new Entry(name, path, Kind.FOLDER, 0, found.lastModifiedTime()));
        for (Path each : sortedContent(path)) {
            list(each, (name.isEmpty() ? "" : name + "/") + each.getFileName(), boundary, above, entries);
        }
        above.remove(real);
    }

    /// Java puts a stand-in for each byte that it cannot decode, so two files could get one name.
    private static void checkName(Path path) throws IOException {
        Path name = Objects.requireNonNullElse(path.getFileName(), path);
        try {
            if (name.equals(path.getFileSystem().getPath(name.toString()))) {
                return;
            }
        } catch (InvalidPathException e) {
            // It cannot encode the stand-in either.
        }
        String encoding = System.getProperty("native.encoding");
        throw refusal(
                path,
                "its name is not " + encoding + "; "
                        + ("UTF-8".equals(encoding) ? "rename it" : "start Java with LC_ALL=C.UTF-8"));
    }

    private static BasicFileAttributes attributesOf(Path path) throws IOException {
        return AtomicFiles.isPosix(path)
                ? Files.readAttributes(path, PosixFileAttributes.class)
                : Files.readAttributes(path, BasicFileAttributes.class);
    }

    private static List<Path> sortedContent(Path folder) throws IOException {
        List<Path> content = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, each -> !isOfResults(each))) {
            all.forEach(content::add);
        } catch (DirectoryIteratorException e) {
            throw new IOException(folder + " cannot be listed", e);
        }
        content.sort(null);
        return content;
    }

    /// Whether the last part of a path is such a folder.
    public static boolean isOfResults(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.startsWith(COMMON_RESULTS) && name.matches(".*-\\d{11,20}");
    }

    private static FileSystemException refusal(Path path, String why) {
        return new FileSystemException(path.toString(), null, why);
    }

    /// Says for people why a file, or one within a folder, cannot be read.
    public static String trouble(Path top, IOException cause) {
        return cause instanceof FileSystemException e && e.getReason() != null
                ? e.getFile() + " cannot be read: " + e.getReason()
                : top + " cannot be read: " + FileTrouble.of(cause);
    }

    /// Returns a file of a folder by a name that comes from elsewhere.
    ///
    /// @throws IOException if the name would lead anywhere else, or this system cannot have it
    public static Path within(Path folder, String name) throws IOException {
        try {
            Path path = folder.resolve(name);
            if (name.equals(".")
                    || name.equals("..")
                    || !name.equals(String.valueOf(path.getFileName()))
                    || !folder.equals(path.getParent())) {
                throw new IOException("'" + name + "' is not the name of a file");
            }
            return path;
        } catch (InvalidPathException e) {
            throw new IOException(
                    "this system cannot name a file '" + name + "'; on Linux, start Java with LC_ALL=C.UTF-8", e);
        }
    }

    public Entry top() {
        return entries.getFirst();
    }

    /// One of its files that has another size or time by now, or is gone.
    public Optional<Path> changedFile() {
        return entries.stream()
                .filter(each -> !each.isAsListed())
                .map(Entry::path)
                .findFirst();
    }

    /// About what it takes on a disk.
    public long room() {
        return entries.stream().mapToLong(each -> roomOf(each.bytes)).sum();
    }

    public static long roomOf(long bytes) {
        return Math.max(bytes, BLOCK_BYTES);
    }

    /// Makes one file of a new tree from one of another.
    public interface Copying {
        void copy(Entry from, Path to) throws IOException;
    }

    /// Builds the same tree at a path that does not exist yet.
    public void copyTo(Path target, Copying files) throws IOException {
        for (Entry each : entries) {
            Path to = target.resolve(top().path.relativize(each.path).toString());
            if (each.isFolder()) {
                Files.createDirectory(to);
            } else {
                files.copy(each, to);
            }
        }
    }
}
