package dev.hypha.spi.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The place for a worker's state that is too large for its memory.
public final class LocalDisk {
    private static final Logger LOG = LoggerFactory.getLogger(LocalDisk.class);
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs", "devtmpfs");
    private static final Set<Path> REPORTED = ConcurrentHashMap.newKeySet();
    private static final long COUNT_PERIOD_NANOS = 1_000_000_000;

    private static long countedNanos = System.nanoTime() - COUNT_PERIOD_NANOS;
    private static long usedBytes;

    private LocalDisk() {}

    /// The folder for jobs that name none: `java.io.tmpdir`, or `/var/tmp` if only that is on a disk. In many
    /// containers and distributions, `/tmp` is memory.
    public static Path defaultFolder() {
        return choose(Path.of(System.getProperty("java.io.tmpdir")), Path.of("/var/tmp"), LocalDisk::isMemory);
    }

    /// The folder that a key names, or else the [#defaultFolder].
    public static Path folder(Map<String, String> values, DeclaredKey key) {
        return Optional.ofNullable(values.get(key.text())).map(Path::of).orElseGet(LocalDisk::defaultFolder);
    }

    /// The room in a folder for temporary files. A pod is evicted at its own limit, which its disk does not show.
    /// That counts only below the [#defaultFolder], as any other folder may be a volume without it.
    public static long freeBytes(Path folder) {
        long onDisk = folder.toFile().getUsableSpace();
        @Nullable Long granted = Long.getLong(Launcher.GRANTED_DISK);
        return granted == null
                        || !folder.toAbsolutePath().startsWith(defaultFolder().toAbsolutePath())
                ? onDisk
                : Math.clamp(granted - usedBytes(), 0, onDisk);
    }

    private static synchronized long usedBytes() {
        if (System.nanoTime() - countedNanos >= COUNT_PERIOD_NANOS) {
            usedBytes = bytesIn(defaultFolder().toFile());
            countedNanos = System.nanoTime();
        }
        return usedBytes;
    }

    /// Files come and go meanwhile, which `Files.walk` would take for an error.
    private static long bytesIn(File file) {
        if (Files.isSymbolicLink(file.toPath())) {
            return 0;
        }
        File @Nullable [] entries = file.listFiles();
        return entries == null
                ? file.length()
                : Stream.of(entries).mapToLong(LocalDisk::bytesIn).sum();
    }

    static Path choose(Path temporary, Path other, Predicate<Path> isMemory) {
        return isMemory.test(temporary) && Files.isWritable(other) && !isMemory.test(other) ? other : temporary;
    }

    /// Logs a warning, once for each folder, if its files are kept in memory.
    public static void warnIfMemory(Path folder) {
        if (isMemory(folder) && REPORTED.add(folder)) {
            LOG.warn(
                    "HYP-GRAPH-011 the state of a job goes to {}, which is memory and not a disk, so the node may be"
                            + " killed for using too much; set the job's state.path to a folder on a disk",
                    folder);
        }
    }

    /// Whether a folder is on a file system in memory, or will be when it is created.
    static boolean isMemory(Path folder) {
        for (Path each = folder.toAbsolutePath(); each != null; each = each.getParent()) {
            if (Files.exists(each)) {
                try {
                    return IN_MEMORY.contains(Files.getFileStore(each).type());
                } catch (IOException e) {
                    return false; // some containers do not list their mounts
                }
            }
        }
        return false;
    }
}
