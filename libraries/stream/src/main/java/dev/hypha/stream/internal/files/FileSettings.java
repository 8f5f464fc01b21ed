package dev.hypha.stream.internal.files;

import dev.hypha.stream.EventFormat;
import dev.hypha.text.RowFields;
import dev.hypha.text.TextFormat;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// What a user has said about a source of files.
///
/// @param path a file or a folder
/// @param pattern a glob for the names in the folder
/// @param follows whether the source waits for more lines and files
public record FileSettings(Path path, Optional<String> pattern, boolean follows, TextFormat text, EventFormat values) {
    private static final Pattern UNFINISHED = Pattern.compile("(?is)[._].*|.*(\\.tmp|\\.part|~)");

    public FileSettings {
        pattern.ifPresent(FileSettings::glob);
        if (!text.encoding().map(Lines::supports).orElse(true)) {
            throw new IllegalArgumentException("the encoding " + text.encoding().orElseThrow()
                    + " is not supported for streams; convert the files to UTF-8");
        }
    }

    /// Follows all files of a path, and detects their format.
    public static FileSettings of(Path path) {
        return new FileSettings(path, Optional.empty(), true, TextFormat.OPEN, EventFormat.DEFAULT);
    }

    public FileSettings matching(String glob) {
        return new FileSettings(path, Optional.of(glob), follows, text, values);
    }

    public FileSettings once() {
        return new FileSettings(path, pattern, false, text, values);
    }

    public FileSettings with(TextFormat other) {
        return new FileSettings(path, pattern, follows, other, values);
    }

    public FileSettings with(EventFormat other) {
        return new FileSettings(path, pattern, follows, text, other);
    }

    /// Whether a file is among those that are read.
    public boolean covers(Path file) {
        return real(path).equals(real(file).getParent()) && names().matches(file.getFileName());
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
        return pattern.map(FileSettings::glob)
                .orElse(name -> !UNFINISHED.matcher(name.toString()).matches());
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
