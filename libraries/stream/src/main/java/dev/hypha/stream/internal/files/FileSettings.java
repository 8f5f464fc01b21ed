package dev.hypha.stream.internal.files;

import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.text.RowFields;
import dev.hypha.text.TextFormat;
import dev.hypha.text.internal.UnfinishedFiles;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;

/// What a user has said about a source of files.
///
/// @param path a file or a folder
/// @param pattern a glob for the names in the folder
/// @param follows whether the source waits for more lines and files
/// @param subfolders whether they are read; by default only those named like `day=2026-03-01` are
/// @param readsCopies whether a file that is named after another one and repeats it is read too; by default not
/// @param isTable whether reading a line again does no harm
public record FileSettings(
        Path path,
        Optional<String> pattern,
        boolean follows,
        TextFormat text,
        EventFormat values,
        Optional<Boolean> subfolders,
        Optional<Boolean> readsCopies,
        boolean isTable) {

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
                false);
    }

    public FileSettings matching(String glob) {
        return new FileSettings(path, Optional.of(glob), follows, text, values, subfolders, readsCopies, isTable);
    }

    public FileSettings once() {
        return new FileSettings(path, pattern, false, text, values, subfolders, readsCopies, isTable);
    }

    public FileSettings with(TextFormat other) {
        return new FileSettings(path, pattern, follows, other, values, subfolders, readsCopies, isTable);
    }

    public FileSettings with(EventFormat other) {
        return new FileSettings(path, pattern, follows, text, other, subfolders, readsCopies, isTable);
    }

    public FileSettings withSubfolders(boolean all) {
        return new FileSettings(path, pattern, follows, text, values, Optional.of(all), readsCopies, isTable);
    }

    public FileSettings withCopies(boolean reads) {
        return new FileSettings(path, pattern, follows, text, values, subfolders, Optional.of(reads), isTable);
    }

    /// Fills in what the user has left open.
    public FileSettings with(StreamDefaults defaults) {
        return defaults == StreamDefaults.CURRENT
                ? this
                : withSubfolders(subfolders.orElse(false)).withCopies(readsCopies.orElse(true));
    }

    public FileSettings asTable() {
        return new FileSettings(path, pattern, follows, text, values, subfolders, readsCopies, true);
    }

    /// Whether the files of a subfolder are read.
    boolean enters(String folder) {
        return !UnfinishedFiles.has(folder) && subfolders.orElse(folder.indexOf('=') > 0);
    }

    /// Whether a file is among those that are read.
    public boolean covers(Path file) {
        Path folder = real(path);
        Path real = real(file);
        return real.startsWith(folder)
                && !real.equals(folder)
                && IntStream.range(folder.getNameCount(), real.getNameCount() - 1)
                        .allMatch(at -> enters(real.getName(at).toString()))
                && names().matches(file.getFileName());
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

    /// Which names in the folder are read.
    PathMatcher names() {
        return pattern.map(FileSettings::glob).orElse(name -> !UnfinishedFiles.has(name.toString()));
    }

    private static PathMatcher glob(String pattern) {
        String rule = "the pattern must match names within one folder, as *.jsonl does, was '"
                + RowFields.shown(pattern) + "'";
        if (pattern.isBlank() || pattern.contains("/")) {
            throw new IllegalArgumentException(rule);
        }
        try {
            PathMatcher glob = FileSystems.getDefault().getPathMatcher("glob:" + pattern);
            return name -> glob.matches(name)
                    && (pattern.startsWith(".") || !name.toString().startsWith("."));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(rule, e);
        }
    }
}
