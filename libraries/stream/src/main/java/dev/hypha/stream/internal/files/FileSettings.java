package dev.hypha.stream.internal.files;

import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.text.RowFields;
import dev.hypha.text.TextFormat;
import dev.hypha.text.internal.FileChoice;
import dev.hypha.text.internal.PathPattern;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;

/// What a user has said about a source of files.
///
/// @param path a file or a folder
/// @param pattern a glob for the names in the folder, or for the paths below it if it has a slash
/// @param follows whether the source waits for more lines and files
/// @param subfolders whether they are read; by default only those named like `day=2026-03-01` are
/// @param readsCopies whether a file that is named after another one and repeats it is read too; by default not
/// @param isTable whether reading a line again does no harm
/// @param startAt the paths below the folder that sort before this one are left out
public record FileSettings(
        Path path,
        Optional<String> pattern,
        boolean follows,
        TextFormat text,
        EventFormat values,
        Optional<Boolean> subfolders,
        Optional<Boolean> readsCopies,
        boolean isTable,
        String startAt) {

    public FileSettings {
        pattern.ifPresent(FileSettings::glob);
        if (!text.encoding().map(Lines::supports).orElse(true)) {
            throw new IllegalArgumentException("the encoding " + text.encoding().orElseThrow()
                    + " is not supported for streams; convert the files to UTF-8");
        }
    }

    /// Follows all files of a path, and detects their format.
    public static FileSettings of(Path path) {
        return new FileSettings(
                path,
                Optional.empty(),
                true,
                TextFormat.OPEN,
                EventFormat.DEFAULT,
                Optional.empty(),
                Optional.empty(),
                false,
                "");
    }

    public FileSettings matching(String glob) {
        return new FileSettings(
                path, Optional.of(glob), follows, text, values, subfolders, readsCopies, isTable, startAt);
    }

    public FileSettings once() {
        return new FileSettings(path, pattern, false, text, values, subfolders, readsCopies, isTable, startAt);
    }

    public FileSettings with(TextFormat other) {
        return new FileSettings(path, pattern, follows, other, values, subfolders, readsCopies, isTable, startAt);
    }

    public FileSettings with(EventFormat other) {
        return new FileSettings(path, pattern, follows, text, other, subfolders, readsCopies, isTable, startAt);
    }

    public FileSettings withSubfolders(boolean all) {
        return new FileSettings(path, pattern, follows, text, values, Optional.of(all), readsCopies, isTable, startAt);
    }

    public FileSettings withCopies(boolean reads) {
        return new FileSettings(path, pattern, follows, text, values, subfolders, Optional.of(reads), isTable, startAt);
    }

    /// Fills in what the user has left open.
    public FileSettings with(StreamDefaults defaults) {
        return defaults == StreamDefaults.CURRENT
                ? this
                : withSubfolders(subfolders.orElse(false)).withCopies(readsCopies.orElse(true));
    }

    public FileSettings asTable() {
        return new FileSettings(path, pattern, follows, text, values, subfolders, readsCopies, true, startAt);
    }

    public FileSettings startingAt(String first) {
        return new FileSettings(path, pattern, follows, text, values, subfolders, readsCopies, isTable, first);
    }

    /// Whether a file is among those that are read.
    public boolean covers(Path file) {
        Path folder = real(path);
        Path real = real(file);
        return real.startsWith(folder)
                && !real.equals(folder)
                && choice().covers(folder.relativize(real).toString().replace(File.separatorChar, '/'));
    }

    /// Resolves the links in the part of a path that exists.
    private static Path real(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            Path parent = absolute.getParent();
            return parent == null ? absolute : real(parent).resolve(absolute.getFileName());
        }
    }

    /// Which files are read.
    FileChoice choice() {
        FileChoice.Folders folders = subfolders
                .map(all -> all ? FileChoice.Folders.ALL : FileChoice.Folders.NONE)
                .orElse(Buckets.isStandIn(path) ? FileChoice.Folders.ALL : FileChoice.Folders.PARTITIONS);
        Optional<PathPattern> glob = pattern.map(FileSettings::glob);
        return new FileChoice(
                glob,
                glob.filter(PathPattern::hasFolders).isPresent() ? FileChoice.Folders.BY_PATTERN : folders,
                startAt,
                true);
    }

    /// Whether the user has said which subfolders are read.
    boolean namesFolders() {
        return subfolders.isPresent() || pattern.orElse("").contains("/");
    }

    private static PathPattern glob(String pattern) {
        String rule = "the pattern must match names or paths within the folder, as *.jsonl and day=*/*.jsonl do, was '"
                + RowFields.shown(pattern) + "'";
        if (pattern.isBlank() || (pattern.contains("/") && ("/" + pattern + "/").matches("(?s).*/\\.{0,2}/.*"))) {
            throw new IllegalArgumentException(rule);
        }
        try {
            return new PathPattern(pattern);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(rule, e);
        }
    }

    /// Whether content that appears under a second name is meant to be read once.
    boolean knowsCopies() {
        return !isTable && !readsCopies.orElse(false);
    }
}
