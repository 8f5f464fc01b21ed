package dev.hypha.graph.internal.edges;

import dev.hypha.graph.internal.FileErrors;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the names of files survive a power loss. Names are written with their folder, and a flushed file whose name
/// is lost is lost too.
public final class Disk {
    private static final Logger LOG = LoggerFactory.getLogger(Disk.class);

    /// Windows flushes names by itself, and cannot open folders.
    private static final boolean FOLDERS_OPEN = File.separatorChar == '/';

    /// The error of SMB shares, which do not support flushing a directory; the server makes names durable itself.
    private static final String CANNOT_FLUSH_FOLDERS = "Invalid argument";

    private Disk() {}

    /// Creates a folder and its missing parents.
    public static void makeFolder(Path folder) throws IOException {
        List<Path> missing = new ArrayList<>();
        for (@Nullable Path each = folder.toAbsolutePath(); each != null && !Files.isDirectory(each); ) {
            missing.add(each);
            each = each.getParent();
        }
        for (Path each : missing.reversed()) {
            try {
                Files.createDirectory(each);
            } catch (FileAlreadyExistsException e) { // another worker has created it
                if (!Files.isDirectory(each)) {
                    throw new NotDirectoryException(each.toString());
                }
            }
            @Nullable Path parent = each.getParent();
            if (parent != null) {
                flush(parent);
            }
        }
    }

    /// Flushes the names of all files in a folder. Some network file systems cannot do this, and some of those do
    /// it automatically.
    public static void flush(Path folder) {
        if (FOLDERS_OPEN) {
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            } catch (IOException e) {
                if (!CANNOT_FLUSH_FOLDERS.equals(e.getMessage())) {
                    LOG.warn(
                            "names of files in {} may be lost if the power fails now: {}",
                            folder,
                            FileErrors.reason(e));
                }
            }
        }
    }
}
