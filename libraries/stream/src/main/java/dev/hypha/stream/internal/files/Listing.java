package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The files around a source's path at one moment. It includes those with other names, as a file may be rotated to one.
///
/// @param stamp of the folder, from before it was listed
/// @param exists whether the source's path does
/// @param files by their keys, so that a file with several links counts once
record Listing(Path folder, long stamp, boolean exists, Map<Object, FileStat> files) {
    static Listing of(Path path, PathMatcher names) throws IOException {
        boolean isFolder = Files.isDirectory(path);
        Path folder = isFolder ? path : Objects.requireNonNullElse(path.getParent(), Path.of(""));
        long stamp = stampOf(folder);
        Map<Object, FileStat> files = new HashMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                FileStat.of(entry, isFolder && names.matches(entry.getFileName()))
                        .ifPresent(file -> files.merge(file.key(), file, (one, other) -> one.isWanted() ? one : other));
            }
        } catch (DirectoryIteratorException e) {
            throw new IOException(folder + " cannot be listed", e);
        } catch (NoSuchFileException | AccessDeniedException e) {
            if (isFolder) {
                throw e;
            }
        }
        Optional<FileStat> single = isFolder ? Optional.empty() : FileStat.of(path, true);
        single.ifPresent(file -> files.put(file.key(), file));
        return new Listing(folder, stamp, isFolder || single.isPresent(), files);
    }

    /// Whether no name has come or gone since.
    boolean isCurrent() throws IOException {
        return stampOf(folder) == stamp;
    }

    private static long stampOf(Path folder) throws IOException {
        return Files.exists(folder) ? FileStat.stamp(Files.readAttributes(folder, BasicFileAttributes.class)) : 0;
    }
}
