package dev.hypha.discovery;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Receives the operating system's reports of changes in the folder of a file, and in those of the symbolic links to
/// it. There may be reports without a change of the file, and changes without a report, so the caller must check the
/// file itself.
final class FileNotice {
    private static final int LINKS_MAX = 16;

    private final Path file;
    private @Nullable WatchService watch;

    FileNotice(Path file) {
        this.file = file;
    }

    /// Requests reports of changes from now on. This is repeated for each reading, because directories and links
    /// can change.
    void register() {
        close();
        WatchService fresh = null;
        try {
            fresh = file.getFileSystem().newWatchService();
            for (Path directory : directories()) {
                WatchKey _ = directory.register(fresh, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
            }
            watch = fresh;
        } catch (IOException | UnsupportedOperationException e) {
            // The directory does not exist yet, or the system has no watches left. Then only the
            // interval applies.
            watch = fresh;
        }
    }

    /// Waits for a report, but at most for the given time.
    void await(Duration longest) throws InterruptedException {
        WatchService present = watch;
        try {
            if (present == null) {
                Thread.sleep(longest);
            } else {
                WatchKey _ = present.poll(longest.toNanos(), TimeUnit.NANOSECONDS);
            }
        } finally {
            close();
        }
    }

    /// Returns the directory of the path, and that of each link's target.
    private Set<Path> directories() throws IOException {
        Set<Path> directories = new LinkedHashSet<>();
        Path present = file;
        for (int i = 0; i < LINKS_MAX; i++) {
            Path parent = present.getParent();
            if (parent == null || !Files.isDirectory(parent)) {
                break;
            }
            directories.add(parent);
            if (!Files.isSymbolicLink(present)) {
                break;
            }
            present = parent.resolve(Files.readSymbolicLink(present));
        }
        return directories;
    }

    private void close() {
        WatchService present = watch;
        watch = null;
        if (present != null) {
            try {
                present.close();
            } catch (IOException e) {
                // This does no harm.
            }
        }
    }
}
