package dev.hypha.cli.internal.classpath;

import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// The temporary folders of [BootJars]. A command deletes its own when it exits. But a node halts, and any process can
/// be killed; so each holds a lock in its folder, and the next start deletes the folders whose lock is free.
final class UnpackedFolders {
    private static final String PREFIX = "hypha-boot";
    private static final String LOCK = "lock";

    /// A channel that is collected gives up its lock.
    private static final List<FileChannel> HELD = new CopyOnWriteArrayList<>();

    private UnpackedFolders() {}

    /// Makes a new folder, and deletes those that this user's earlier commands have left beside it.
    static Path create(Path parent) throws IOException {
        Path folder = Files.createTempDirectory(parent, PREFIX).toRealPath();
        try (DirectoryStream<Path> others =
                Files.newDirectoryStream(parent, each -> NodeFolder.isTemporary(each, PREFIX))) {
            for (Path other : others) {
                try {
                    if (Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(folder))) {
                        deleteIfFree(other);
                    }
                } catch (IOException | UncheckedIOException e) {
                    // Its command has not yet made the lock, or another start deletes it now.
                }
            }
        }
        return folder;
    }

    private static void deleteIfFree(Path folder) throws IOException {
        try (FileChannel lock = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
            if (lock.tryLock() != null) {
                NodeFolder.deleteTree(folder);
            }
        }
    }

    /// Keeps a folder for as long as this process runs.
    static void keep(Path folder) throws IOException {
        Path locked = folder.resolve(LOCK + ".new"); // nobody may find it before it is held
        FileChannel channel = FileChannel.open(locked, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        HELD.add(channel);
        channel.lock();
        Files.move(locked, folder.resolve(LOCK));
        try (Stream<Path> all = Files.walk(folder)) {
            all.forEach(each -> each.toFile().deleteOnExit()); // in reverse order, and after all shutdown hooks
        }
    }
}
