package dev.hypha.testkit.internal;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Lists the files of a checkout. It skips what builds write, because other modules change that while a test runs.
public final class SourceFiles {
    private static final Set<String> SKIPPED = Set.of("target", "node_modules", ".git", ".cifuzz-corpus");

    private SourceFiles() {}

    /// The files in a folder and below it, in any order.
    public static Stream<Path> below(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                if (!Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(child);
                } else if (!SKIPPED.contains(String.valueOf(child.getFileName()))) {
                    below(child).forEach(files::add);
                }
            }
        }
        return files.stream();
    }
}
