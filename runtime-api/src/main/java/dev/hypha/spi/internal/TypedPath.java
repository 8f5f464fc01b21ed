package dev.hypha.spi.internal;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads paths that are typed as for a shell, where no shell reads them: with `~`, `$NAME`, `${NAME}` or `%NAME%`.
///
/// The settings of a process are expanded. Paths that other processes use are refused instead: each would have another
/// home folder and other variables, and whoever submits a job must not learn the variables of nodes.
///
/// A path that exists as it is typed keeps its meaning, with a warning. Earlier releases took all paths literally, and
/// may have stored data there.
public final class TypedPath {
    /// The code in all messages about such paths.
    public static final String CODE = "HYP-CONF-005";

    private static final String HOME = "^~(?=$|[/\\\\])";

    /// In `Outer$Inner` and `a%20b%20c`, the signs are a part of the name.
    private static final String VARIABLE =
            "\\$\\{[A-Za-z_]\\w*}|(?<![\\p{L}\\p{N}~$])\\$[A-Za-z_]\\w*|(?<![^/\\\\])%[A-Za-z_]\\w{2,}%";

    /// Another user's home, other forms of `$`, the start of a URL, and quotes.
    private static final String OTHER =
            "^~[\\w.-]+(?=/)|\\$[{(][^})]*[})]?|^[A-Za-z][A-Za-z0-9+]+://|^file:/|^[\"\u201C\u201D\u201E\u2018]";

    private static final Pattern SPECIAL = Pattern.compile(HOME + "|" + VARIABLE + "|" + OTHER);
    private static final OnceLog LOG = new OnceLog(TypedPath.class);

    private TypedPath() {}

    /// Expands a path that this process uses.
    ///
    /// @throws IllegalArgumentException if a variable is not set, or a part cannot be expanded
    public static Path expand(String text, Map<String, String> variables) {
        if (special(text).isEmpty()) {
            return Path.of(text);
        }
        try {
            return Path.of(SPECIAL.matcher(text).replaceAll(part -> Matcher.quoteReplacement(value(part, variables))));
        } catch (IllegalArgumentException e) {
            if (isInLiteralFolder(text)) { // only now, as the expanded path may have data too
                return Path.of(text);
            }
            throw e;
        }
    }

    private static String value(MatchResult found, Map<String, String> variables) {
        String part = found.group();
        if (part.equals("~")) {
            String home = variables.getOrDefault("HOME", "");
            home = home.isEmpty() ? System.getProperty("user.home", "") : home;
            if (!Path.of(home).isAbsolute()) { // a container's user may have none
                throw refusal("~ stands for the home folder, and this user has none; write the whole path");
            }
            return home;
        }
        if (!part.matches(VARIABLE)) {
            throw refusal("'" + part + "' has no meaning in a path; use ~/, ${NAME}, or the whole path" + hint(part));
        }
        String name = part.replaceAll("\\W", "");
        String value = variables.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw refusal("the environment variable " + name + " is not set; set it, or write the whole path");
        }
        return value;
    }

    private static String hint(String part) {
        return ObjectPath.is(part) ? ". For a store in a bucket, set 'store: s3'" : "";
    }

    private static IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(why + " (" + CODE + ")");
    }

    /// Checks a path that is used as it is typed, as in a job.
    ///
    /// @return the rest of a sentence that begins with the option's name; empty if the path is good
    public static Optional<String> problem(String text) {
        return special(text)
                .filter(_ -> !isInLiteralFolder(text))
                .map(part -> "must be a whole path on the nodes, such as /data/hypha, was '" + text + "', in which '"
                        + part + "' would be taken literally (" + CODE + ")" + hint(part));
    }

    private static Optional<String> special(String text) {
        Matcher special = SPECIAL.matcher(text);
        if (!special.find()) {
            return Optional.empty();
        } else if (!exists(text)) {
            return Optional.of(special.group());
        }
        warnOfLiteral(text, text);
        return Optional.empty();
    }

    /// Whether a path lies in a folder that exists and has a name such as `$out`, and has no other special part. A
    /// folder named `~` was never meant, so it gets no new content.
    private static boolean isInLiteralFolder(String text) {
        int last =
                SPECIAL.matcher(text).results().mapToInt(MatchResult::end).max().orElse(0);
        String folder = text.substring(0, last) + text.substring(last).split("[/\\\\]", 2)[0];
        if (text.startsWith("~") || !exists(folder)) {
            return false;
        }
        warnOfLiteral(text, folder);
        return true;
    }

    private static void warnOfLiteral(String text, String existing) {
        LOG.warn(
                text,
                CODE + " the path '" + text + "' is taken literally, because "
                        + Path.of(existing).toAbsolutePath()
                        + " exists; move that to the place that was meant, and write the whole path");
    }

    private static boolean exists(String text) {
        try {
            return Files.exists(Path.of(text));
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
