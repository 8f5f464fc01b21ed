package dev.hypha.spi.internal;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final int WARNINGS_MAX = 100;
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private TypedPath() {}

    /// Expands a path that this process uses.
    ///
    /// @throws IllegalArgumentException if a variable is not set, or a part cannot be expanded
    public static Path expand(String text, Map<String, String> variables) {
        if (special(text).isEmpty()) {
            return Path.of(text);
        }
        return Path.of(SPECIAL.matcher(text).replaceAll(part -> Matcher.quoteReplacement(value(part, variables))));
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
            throw refusal("'" + part + "' has no meaning in a path; use ~/, ${NAME}, or the whole path");
        }
        String name = part.replaceAll("\\W", "");
        String value = variables.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw refusal("the environment variable " + name + " is not set; set it, or write the whole path");
        }
        return value;
    }

    private static IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(why + " (" + CODE + ")");
    }

    /// Checks a path that is used as it is typed, as in a job.
    ///
    /// @return the rest of a sentence that begins with the option's name; empty if the path is good
    public static Optional<String> problem(String text) {
        return special(text)
                .map(part -> "must be a whole path on the nodes, such as /data/hypha, was '" + text + "', in which '"
                        + part + "' would be taken literally (" + CODE + ")");
    }

    private static Optional<String> special(String text) {
        Matcher special = SPECIAL.matcher(text);
        if (!special.find()) {
            return Optional.empty();
        } else if (!exists(text)) {
            return Optional.of(special.group());
        }
        if (WARNED.size() < WARNINGS_MAX && WARNED.add(text)) {
            NodeLog.of(TypedPath.class)
                    .warn(CODE + " the path '" + text + "' is taken literally, because "
                            + Path.of(text).toAbsolutePath()
                            + " exists; move that to the place that was meant, and write the whole path");
        }
        return Optional.empty();
    }

    private static boolean exists(String text) {
        try {
            return Files.exists(Path.of(text));
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
