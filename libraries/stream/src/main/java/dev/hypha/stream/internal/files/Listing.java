package dev.hypha.stream.internal.files;

import dev.hypha.text.internal.FileChoice;
import dev.hypha.text.internal.TableLogs;
import dev.hypha.text.internal.UnfinishedFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The files around a source's path at one moment. It includes those with other names, as a file may be rotated to one.
final class Listing {
    private static final Pattern ARCHIVE = Pattern.compile("(?is).*\\.(zip|xz|bz2|zst|lz4|7z)");

    private final FileChoice choice;
    private final TableLogs logs;
    private final boolean isFolder;
    private final boolean hasCreationTimes;
    private final Map<Object, FileStat> files = new HashMap<>();
    /// The stamp of each folder, from before it was listed.
    private final Map<Path, Long> stamps = new HashMap<>();

    private Optional<Path> unreadFolder = Optional.empty();
    private boolean exists;
    private @Nullable List<FileStat> archives;
    private @Nullable Set<Integer> presentNames;
    private @Nullable Set<Integer> presentInodes;

    Listing(FileSettings settings, FileChoice choice) throws IOException {
        this.choice = choice;
        this.logs = new TableLogs(settings.path().toAbsolutePath().toString());
        Path path = settings.path();
        isFolder = Files.isDirectory(path);
        exists = isFolder;
        Path folder = isFolder ? path : Objects.requireNonNullElse(path.getParent(), Path.of(""));
        hasCreationTimes = hasCreationTimes(folder.toAbsolutePath());
        try {
            list(folder, "");
        } catch (NoSuchFileException | AccessDeniedException e) {
            if (isFolder) {
                throw e;
            }
        }
        if (!isFolder) {
            FileStat.of(path, String.valueOf(path.getFileName()), hasCreationTimes, true)
                    .ifPresent(file -> {
                        files.put(file.key(), file);
                        exists = true;
                    });
        }
    }

    /// Where a file system has no times of creation, Java returns those of the last change. A folder that has changed
    /// since it was made tells the two apart.
    private static boolean hasCreationTimes(Path folder) {
        try {
            BasicFileAttributes own = Files.readAttributes(folder, BasicFileAttributes.class);
            Path parent = folder.getParent();
            return !own.creationTime().equals(own.lastModifiedTime())
                    || (parent != null && device(parent).equals(device(folder)) && hasCreationTimes(parent));
        } catch (IOException e) {
            return false;
        }
    }

    private static String device(Path folder) throws IOException {
        return String.valueOf(
                        Files.readAttributes(folder, BasicFileAttributes.class).fileKey())
                .split(",", 2)[0];
    }

    private void list(Path folder, String prefix) throws IOException {
        stamps.put(folder, stampOf(folder));
        List<Path> others = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                FileStat.of(
                                entry,
                                prefix + entry.getFileName(),
                                hasCreationTimes,
                                isFolder && choice.takes(prefix + entry.getFileName()))
                        .ifPresentOrElse(
                                file -> files.merge(file.key(), file, (one, other) -> one.isWanted() ? one : other),
                                () -> others.add(entry));
            }
        } catch (DirectoryIteratorException e) {
            throw new IOException(folder + " cannot be listed", e);
        }
        for (Path other : others) {
            String name = other.getFileName().toString();
            if (isFolder) {
                logs.noticeFolder(prefix + name);
            }
            if (isFolder && !UnfinishedFiles.has(name) && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)) {
                if (choice.enters(prefix + name)) {
                    listUnlessGone(other, prefix + name + "/");
                } else {
                    unreadFolder = Optional.of(other);
                }
            }
        }
    }

    private void listUnlessGone(Path folder, String prefix) throws IOException {
        try {
            list(folder, prefix);
        } catch (NoSuchFileException e) {
            // Its parent's stamp has changed, so this listing is not current.
        }
    }

    TableLogs logs() {
        return logs;
    }

    /// Whether the source's path does.
    boolean exists() {
        return exists;
    }

    /// The files by their keys, so that one with several links counts once.
    Map<Object, FileStat> files() {
        return files;
    }

    /// Whether any subfolder is read.
    boolean hasSubfolders() {
        return stamps.size() > 1;
    }

    /// A subfolder that is not read.
    Optional<Path> unreadFolder() {
        return unreadFolder;
    }

    /// The newest file that is named as if it were packed with something else than gzip.
    Optional<FileStat> archive() {
        if (archives == null) {
            archives = files.values().stream()
                    .filter(file -> ARCHIVE.matcher(file.below()).matches())
                    .toList();
        }
        return archives.stream().max(Comparator.comparing(FileStat::modified));
    }

    boolean hasName(FileId id) {
        if (presentNames == null) {
            presentNames = files.values().stream()
                    .map(file -> FileId.nameOf(file.below()))
                    .collect(Collectors.toSet());
        }
        return presentNames.contains(id.name());
    }

    boolean hasInode(FileId id) {
        if (presentInodes == null) {
            presentInodes =
                    files.values().stream().map(file -> file.id().inode()).collect(Collectors.toSet());
        }
        return presentInodes.contains(id.inode());
    }

    /// Whether no name has come or gone since.
    boolean isCurrent() throws IOException {
        for (Map.Entry<Path, Long> folder : stamps.entrySet()) {
            if (stampOf(folder.getKey()) != folder.getValue()) {
                return false;
            }
        }
        return true;
    }

    private static long stampOf(Path folder) throws IOException {
        return Files.exists(folder) ? FileStat.stamp(Files.readAttributes(folder, BasicFileAttributes.class)) : 0;
    }
}
