package dev.hypha.checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes temporary files that crashed writers have left in a store's directory.
final class StaleTemporaryFiles {
    private static final Logger LOG = LoggerFactory.getLogger(StaleTemporaryFiles.class);
    private static final Duration AGE = Duration.ofHours(1);

    private final FileTime limit = FileTime.from(Instant.now().minus(AGE));
    private final FileOperations files;

    private StaleTemporaryFiles(FileOperations files) {
        this.files = files;
    }

    /// Deletes the files that are too old to be still in use. Other processes may use the store and rename or
    /// delete files at the same time; such files are ignored, and so are folders below the directory that cannot be
    /// read, and files that cannot be deleted, such as those in snapshots.
    ///
    /// Links are not followed, because files outside the directory do not belong to the store.
    static void delete(Path directory, FileOperations files) throws IOException {
        new StaleTemporaryFiles(files).deleteAmong(files.children(directory));
    }

    private void deleteAmong(List<Path> children) throws IOException {
        for (Path child : children) {
            String name = FileCheckpointStore.name(child);
            if (TemporaryFile.NAME.matcher(name).matches()) {
                deleteIfOld(child);
            } else if (CheckpointKey.isSegment(name) && Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                deleteAmong(files.childrenUnlessDenied(child));
            }
        }
    }

    private void deleteIfOld(Path file) {
        try {
            if (Files.isRegularFile(file) && Files.getLastModifiedTime(file).compareTo(limit) < 0) {
                files.delete(file);
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be deleted, and is ignored", file, e);
        }
    }
}
