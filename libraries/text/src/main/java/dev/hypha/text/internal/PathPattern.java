package dev.hypha.text.internal;

import dev.hypha.spi.internal.ObjectPath;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A glob for paths below a folder or a prefix, which have slashes on all systems. `*` stays within a name, and `**/`
/// stands for any number of folders, also none. Thread safe.
public final class PathPattern {
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");

    /// Groups cannot be nested, so one within braces stays as it is.
    private static final Pattern ANY_FOLDERS = Pattern.compile("(?<=^|/)\\*\\*/(?![^{]*})");

    private final String text;
    private final PathMatcher matcher;
    private final PathMatcher withFolders;
    private final String prefix;
    private final long depth;

    /// @throws IllegalArgumentException if it is no glob
    public PathPattern(String text) {
        this.text = text;
        this.withFolders = glob(text);
        this.matcher = glob(ANY_FOLDERS.matcher(text).replaceAll("{**/,}"));
        this.prefix = text.split(WILDCARD + "|\\\\", 2)[0];
        this.depth = text.contains("**") ? Long.MAX_VALUE : slashes(text);
    }

    private static PathMatcher glob(String text) {
        return FileSystems.getDefault().getPathMatcher("glob:" + text);
    }

    private static long slashes(String path) {
        return path.chars().filter(each -> each == '/').count();
    }

    /// Where the first name with a wildcard begins in a path.
    static OptionalInt startIn(String path) {
        Matcher wildcard = WILDCARD.matcher(path);
        return wildcard.find() ? OptionalInt.of(path.lastIndexOf('/', wildcard.start()) + 1) : OptionalInt.empty();
    }

    boolean matches(String path) {
        return matcher.matches(pathOf(path));
    }

    /// Whether a path matches also if each `**/` needs a folder.
    boolean matchesWithFolders(String path) {
        return withFolders.matches(pathOf(path));
    }

    private static Path pathOf(String path) {
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            return ObjectPath.localNames(path);
        }
    }

    /// Whether a path below a folder may match.
    boolean mayMatchIn(String folder) {
        String start = folder + "/";
        return slashes(start) <= depth
                && start.regionMatches(true, 0, prefix, 0, Math.min(start.length(), prefix.length()));
    }

    /// What all matching paths begin with.
    String prefix() {
        return prefix;
    }

    /// Whether a matching path may have a slash behind the prefix.
    boolean isDeep() {
        return depth > slashes(prefix);
    }

    public boolean hasFolders() {
        return text.contains("/");
    }

    @Override
    public String toString() {
        return text;
    }
}
