package dev.hypha.sql.duckdb.internal.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.text.internal.UnfinishedFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A file of a table, as it is now.
///
/// @param path without links
/// @param identity tells it from a file that has replaced it
record DataFile(Path path, long size, FileTime changed, String identity) {
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");
    private static final int FILES_MAX = 100_000;
    private static final Duration SETTLED = Duration.ofMinutes(1);

    /// Returns the files that are not empty, in the order of their paths.
    ///
    /// @throws NoSuchFileException if the file or the folder does not exist
    static List<DataFile> of(FileTable table) throws IOException {
        int start = patternStart(table);
        if (start < 0) {
            return below(topOf(table), _ -> true, Integer.MAX_VALUE, table);
        }
        String pattern = withSlashes(table).substring(start);
        return below(
                topOf(table),
                FileSystems.getDefault().getPathMatcher("glob:" + pattern),
                pattern.contains("**") ? Integer.MAX_VALUE : pattern.split("/", -1).length,
                table);
    }

    /// Returns true also if that cannot be found out, so that reading then says why.
    static boolean exists(FileTable table) {
        return ObjectPath.is(table.path()) || !Files.notExists(topOf(table));
    }

    /// A glob has slashes on Windows too.
    private static String withSlashes(FileTable table) {
        return table.path().replace(File.separatorChar, '/');
    }

    private static Path topOf(FileTable table) {
        int start = patternStart(table);
        return Path.of(start < 0 ? table.path() : table.path().substring(0, start));
    }

    /// Where the first name with a wildcard begins; -1 if the path is meant as it is.
    static int patternStart(FileTable table) {
        Matcher wildcard = WILDCARD.matcher(table.path());
        return wildcard.find() && !new File(table.path()).exists()
                ? withSlashes(table).lastIndexOf('/', wildcard.start()) + 1
                : -1;
    }

    /// Leaves out what jobs and other programs have not finished, which they name with `.` or `_` in front.
    private static List<DataFile> below(Path given, PathMatcher wanted, int depth, FileTable table) throws IOException {
        Path top = given.toRealPath();
        Map<Path, DataFile> found = new TreeMap<>();
        Files.walkFileTree(top, Set.of(FileVisitOption.FOLLOW_LINKS), depth, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return isHidden(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isOther() && file.equals(top)) {
                    throw SqlException.Kind.FILE.because(given + " is a pipe or a device; save its content to a file");
                } else if (attributes.isRegularFile()
                        && attributes.size() > 0
                        && !isHidden(file)
                        && wanted.matches(top.relativize(file))) {
                    Path real = file.toRealPath();
                    if (!real.startsWith(top)) { // whoever can write into the folder could offer any file of the node
                        throw SqlException.Kind.FILE.because(file + " is a link that leads out of " + given
                                + "; make its target a table of its own");
                    }
                    found.put(
                            real,
                            new DataFile(
                                    real,
                                    attributes.size(),
                                    attributes.lastModifiedTime(),
                                    String.valueOf(attributes.fileKey())));
                }
                requireFew(table, found.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (isHidden(file)) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }

            private boolean isHidden(Path path) {
                return !path.equals(top) && path.getFileName().toString().matches("(?s)[._].*");
            }
        });
        return List.copyOf(found.values());
    }

    static void requireFew(FileTable table, int files) {
        if (files > FILES_MAX) {
            throw SqlException.Kind.FILE.because(
                    "the table " + table.name() + " has more than " + FILES_MAX + " files; choose some by a pattern");
        }
    }

    boolean isParquet() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return new String(in.readNBytes(4), ISO_8859_1).equals("PAR1");
        }
    }

    boolean mayGrow() {
        return changed.toInstant().isAfter(Instant.now().minus(SETTLED));
    }

    /// Whether it is named like a backup or half an upload, and the table's path does not ask for such names.
    boolean isUnfinishedIn(FileTable table) {
        String name = String.valueOf(path.getFileName());
        return UnfinishedFiles.has("a" + name) && !UnfinishedFiles.has("a" + table.path());
    }

    /// The same on all nodes that see this file, also through different mounts.
    long fingerprint() {
        return 31L * changed.hashCode()
                + ((long) Objects.hash(String.valueOf(path.getFileName()), size, identity.replaceFirst("dev=\\w+", ""))
                        << 32);
    }
}
