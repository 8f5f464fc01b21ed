package dev.hypha.spi.internal;

import java.util.Locale;
import java.util.Optional;

/// A key of the configuration.
///
/// @param text the key as written in a file, such as `rollout.token-file`
/// @param kind which values it takes
/// @param defaultText the default as a user would write it; empty if there is none
/// @param description what it means, for the editors of Spring applications
public record DeclaredKey(String text, Kind kind, String defaultText, String description) {
    /// The prefix of all environment variables.
    public static final String VARIABLE_PREFIX = "HYPHA_";

    /// The values that a key takes, and their normal form.
    public enum Kind {
        /// Any text.
        TEXT,
        /// `true` or `false`.
        FLAG,
        /// A flag that turns its section on. If it is `false`, the other keys are ignored; if it is not set, they are
        /// refused. A section has at most one.
        SWITCH,
        /// A whole number that fits into a `long`, without underscores.
        NUMBER,
        /// A size such as `1.5GB`, as a whole number of bytes.
        SIZE,
        /// A duration, in ISO 8601.
        DURATION,
        /// A path of this machine, with variables and `~` expanded.
        PATH,
        /// Several texts, joined by commas.
        LIST,
        /// Named texts, each under a key of its own: `labels.zone`.
        MAP
    }

    /// Refuses a default that would be ignored.
    public DeclaredKey {
        if ((kind == Kind.MAP && !defaultText.isEmpty()) || (kind == Kind.SWITCH && !defaultText.equals("false"))) {
            throw Libraries.refusal("the key '" + text + "' has the default '" + defaultText
                    + "'; give a map none, and a switch 'false'");
        }
    }

    /// The environment variable that overrides the file.
    ///
    /// @return such as `HYPHA_ROLLOUT_TOKEN_FILE`
    public String variable() {
        return VARIABLE_PREFIX + text.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
    }

    /// Whether several values may be given.
    ///
    /// @return true for lists and maps
    public boolean isList() {
        return kind == Kind.LIST || isMap();
    }

    /// Whether its values have names, which follow the key.
    ///
    /// @return true for maps
    public boolean isMap() {
        return kind == Kind.MAP;
    }

    /// Whether a path in a file belongs to this key.
    ///
    /// @param path such as `labels.zone`
    /// @return true for the key itself, and for the entries of a map
    public boolean covers(String path) {
        return text.equals(path) || nameIn(path).isPresent();
    }

    /// Returns the name that follows this key in a path.
    ///
    /// @param path such as `labels.zone`
    /// @return empty unless the path is an entry of this map
    public Optional<String> nameIn(String path) {
        return isMap() && path.startsWith(text + ".") && path.length() > text.length() + 1
                ? Optional.of(path.substring(text.length() + 1))
                : Optional.empty();
    }
}
