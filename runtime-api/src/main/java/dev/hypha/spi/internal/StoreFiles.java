package dev.hypha.spi.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the files and folders of stores, which hold arguments, results and state, so that they are closed to users
/// outside their group. What exists keeps its mode, and a store that is open to others stays so as it grows.
///
/// The `umask` decides about the group, because users and containers share stores through one. If it lets even others
/// write, stores stay open: that is how users without a common group share them.
public final class StoreFiles {
    private static final boolean SHARED_WITH_ALL = umaskLetsOthersWrite();

    private StoreFiles() {}

    /// Creates the top folder of a store unless it exists. Missing parents get the usual mode, because a job's output
    /// may be there too.
    public static Path createFolder(Path folder) throws IOException {
        return AtomicFiles.createFolders(folder, attributes(folder, "rwxrwxrwx"));
    }

    /// Creates a folder within a store unless it exists. It is open to others if its parent and a folder in that are.
    /// The parent alone shows nothing: `mkdir` and mounted volumes leave it open.
    public static Path createFolderWithin(Path folder) throws IOException {
        return createFolderWithin(folder, _ -> true);
    }

    /// The same for a store whose parent may also have folders of the user.
    ///
    /// @param isOfStore tells the store's own folders
    public static Path createFolderWithin(Path folder, Predicate<Path> isOfStore) throws IOException {
        if (Files.isDirectory(folder)) {
            return folder;
        }
        @Nullable Path parent = folder.toAbsolutePath().getParent();
        return parent != null && isOpen(parent) && hasOpenFolder(parent, isOfStore)
                ? AtomicFiles.createFolders(folder)
                : createFolder(folder);
    }

    private static boolean hasOpenFolder(Path folder, Predicate<Path> isOfStore) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isDirectory).filter(StoreFiles::isOpen).anyMatch(isOfStore);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static boolean isOpen(Path path) {
        try {
            return AtomicFiles.isPosix(path)
                    && Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException e) {
            return false; // creating something there reports the cause
        }
    }

    /// Creates a file in a folder of [#createFolderWithin], and opens it for writing. It is as open as that folder.
    ///
    /// @throws java.nio.file.FileAlreadyExistsException if it exists
    public static FileChannel createFile(Path file, OpenOption... more) throws IOException {
        Set<OpenOption> options = new HashSet<>(List.of(more));
        options.add(StandardOpenOption.CREATE_NEW);
        options.add(StandardOpenOption.WRITE);
        @Nullable Path folder = file.toAbsolutePath().getParent();
        return folder != null && isOpen(folder)
                ? FileChannel.open(file, options)
                : FileChannel.open(file, options, attributes(file, AtomicFiles.USUAL));
    }

    /// What closes a new file or folder.
    ///
    /// @param openMode the mode that it would have outside a store, such as `rw-r--r--`
    public static FileAttribute<?>[] attributes(Path path, String openMode) {
        return AtomicFiles.attributes(path, SHARED_WITH_ALL ? openMode : openMode.substring(0, 6) + "---");
    }

    /// Java shows the `umask` only by its effect.
    private static boolean umaskLetsOthersWrite() {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        if (!AtomicFiles.isPosix(temporary)) {
            return false;
        }
        try {
            Path probe =
                    Files.createTempFile(temporary, "hypha-umask", "", AtomicFiles.attributes(temporary, "rw-----w-"));
            try {
                Set<PosixFilePermission> mode = Files.getPosixFilePermissions(probe);
                // A file system that ignores modes shows all permissions.
                return mode.contains(PosixFilePermission.OTHERS_WRITE)
                        && !mode.contains(PosixFilePermission.OTHERS_READ);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }
}
