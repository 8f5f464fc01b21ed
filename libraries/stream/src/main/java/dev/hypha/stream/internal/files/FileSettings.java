package dev.hypha.stream.internal.files;

import dev.hypha.text.RowFields;
import dev.hypha.text.TextFormat;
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
public record FileSettings(Path path, Optional<String> pattern, boolean follows, TextFormat text) {
    private static final Pattern UNFINISHED = Pattern.compile("(?is)[._].*|.*(\\.tmp|\\.part|~)");

    public FileSettings {
        pattern.ifPresent(FileSettings::glob);
        if (!text.encoding().map(Lines::supports).orElse(true)) {
            throw new IllegalArgumentException("the encoding " + text.encoding().orElseThrow()
                    + " is not supported for streams; convert the files to UTF-8");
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
