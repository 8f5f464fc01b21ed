package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/// A file as a listing shows it.
///
/// @param key the inode, or the path where there is none. It only links one listing to the next
/// @param stamp changes with the file's times
/// @param below its path below the folder of the source
/// @param created empty if the file system does not keep it
/// @param isWanted whether its name is one that the source reads
record FileStat(
        Path path,
        Object key,
        long size,
        long stamp,
        FileTime modified,
        String below,
        Optional<Instant> created,
        boolean isWanted) {
    /// Clocks of file systems are coarse: a file that has changed this recently may change again with the same
    /// time.
    private static final long TICK_MILLIS = 50;

    /// Looks at a path, and returns nothing unless it is a regular file.
    static Optional<FileStat> of(Path path, String below, boolean hasCreationTimes, boolean isWanted)
            throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            Object key = Objects.requireNonNullElse(file.fileKey(), path);
            return file.isRegularFile()
                    ? Optional.of(new FileStat(
                            path,
                            key,
                            file.size(),
                            stamp(file),
                            file.lastModifiedTime(),
                            below,
                            Optional.of(file.creationTime().toInstant()).filter(_ -> hasCreationTimes),
                            isWanted))
                    : Optional.empty();
        } catch (FileSystemException e) {
            if (isWanted && !(e instanceof NoSuchFileException)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    static long stamp(BasicFileAttributes file) {
        return Math.abs(System.currentTimeMillis() - file.lastModifiedTime().toMillis()) < TICK_MILLIS
                ? System.nanoTime()
                : ((long) file.creationTime().hashCode() << 32)
                        + file.lastModifiedTime().hashCode();
    }

    /// The same file now, if it still has this name.
    Optional<FileStat> again() throws IOException {
        return of(path, below, created.isPresent(), isWanted).filter(now -> now.key.equals(key));
    }

    /// Opens the text of the file.
    ///
    /// @throws NoSuchFileException also if its name belongs to another file now
    OpenFile open() throws IOException {
        FileChannel channel = FileChannel.open(path);
        try {
            if (again().isEmpty()) {
                throw new NoSuchFileException(path.toString());
            }
            byte[] first = new PlainFile(channel, 0).read(0, 4);
            return GzipFile.begins(first) ? new GzipFile(channel) : PlainFile.of(channel, first);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /// The hashes of the names from which a rotation or a backup may have made this one, such as `a.log` of
    /// `a.log.1.gz`.
    IntStream shorterNames() {
        return IntStream.range(below.lastIndexOf('/') + 2, below.length())
                .filter(end -> !Character.isLetterOrDigit(below.charAt(end)))
                .map(end -> FileId.nameOf(below.substring(0, end)));
    }

    FileId id() {
        return new FileId(FileId.nameOf(below), FileId.inodeOf(key, created));
    }

    /// The path for messages.
    String name() {
        return path.toString().replaceAll("\\p{Cc}", "?");
    }
}
