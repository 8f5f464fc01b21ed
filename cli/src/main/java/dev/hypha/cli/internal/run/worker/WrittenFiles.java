package dev.hypha.cli.internal.run.worker;

import dev.hypha.cli.internal.support.DisplayText;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Finds the files that functions may have written by a relative path, which the program will not find on its machine.
///
/// @param since the start of the worker
record WrittenFiles(Path folder, Instant since) {
    /// A home may have millions, and the end of the run waits for the search.
    private static final int ENTRIES_MAX = 5_000;

    private static final int NAMED_MAX = 5;

    /// Empty if no file has changed.
    Optional<String> warning() {
        List<String> names = find().stream()
                .map(file -> DisplayText.line(folder.relativize(file).toString()))
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("HYP-LAUNCH-007 files in " + folder + " have changed during the run, and stay on this host: "
                + String.join(", ", names.subList(0, Math.min(names.size(), NAMED_MAX)))
                + (names.size() > NAMED_MAX ? " and more" : "")
                + ". If functions wrote them, return their content, or choose their folder with --workdir");
    }

    /// Searches folders that have changed first, and otherwise level by level.
    private List<Path> find() {
        List<Path> found = new ArrayList<>();
        Deque<Path> folders = new ArrayDeque<>(List.of(folder));
        int entries = 0;
        while (!folders.isEmpty()) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(folders.remove(), "[!.]*")) {
                for (Path each : all) {
                    if (++entries > ENTRIES_MAX || found.size() > NAMED_MAX) {
                        return found;
                    }
                    BasicFileAttributes entry =
                            Files.readAttributes(each, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                    boolean hasChanged = entry.lastModifiedTime().toInstant().isAfter(since);
                    if (entry.isDirectory() && hasChanged) {
                        folders.addFirst(each);
                    } else if (entry.isDirectory()) {
                        folders.addLast(each);
                    } else if (entry.isRegularFile() && hasChanged) {
                        found.add(each);
                    }
                }
            } catch (IOException | DirectoryIteratorException e) {
                // It is another user's, or has just been deleted.
            }
        }
        return found;
    }
}
