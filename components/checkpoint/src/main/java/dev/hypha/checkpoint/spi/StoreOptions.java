package dev.hypha.checkpoint.spi;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.PasswordOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Reads the options for a [CheckpointStoreProvider]. The errors for missing or wrong options have the name of the
/// option and its expected value.
///
/// Secrets are never options themselves: `password-file` and `password-variable` name the file or variable that
/// contains one. So all options may appear in logs.
public final class StoreOptions {
    /// A file whose first line is the password.
    public static final String PASSWORD_FILE = "password-file";

    /// An environment variable that holds the password.
    public static final String PASSWORD_VARIABLE = "password-variable";

    private static final Duration LONGEST = Duration.ofHours(1);

    private final String store;
    private final Map<String, String> options;

    /// Wraps the options of a store.
    ///
    /// @param store the kind of store, for messages
    /// @param options the values by name
    public StoreOptions(String store, Map<String, String> options) {
        this.store = store;
        this.options = Map.copyOf(options);
    }

    /// Returns an optional option.
    ///
    /// @param name its name
    /// @return its value, unless it is missing or blank
    public Optional<String> text(String name) {
        return Optional.ofNullable(options.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /// Returns a required option.
    ///
    /// @param name its name
    /// @param meaning a description for the error message, such as `a directory`
    /// @return its value
    public String required(String name, String meaning) {
        return text(name)
                .orElseThrow(() -> new CheckpointException(
                        Kind.CONFIGURATION,
                        "the checkpoint store '" + store + "' needs the option " + name + ", " + meaning));
    }

    /// Returns a duration from 1 ms to one hour.
    ///
    /// @param name the option
    /// @param unlessGiven the default
    /// @return the duration
    public Duration duration(String name, Duration unlessGiven) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return unlessGiven;
        }
        try {
            Duration duration = Durations.parse(text.get());
            if (duration.isPositive() && duration.compareTo(LONGEST) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            throw wrong(name, "is no duration such as 500ms, 5s, 2m or PT5S, was '" + text.get() + "'");
        }
        throw wrong(name, "must be from 1ms to 1h, was '" + text.get() + "'");
    }

    /// Returns the password from the file or the variable that the options [#PASSWORD_FILE] or [#PASSWORD_VARIABLE]
    /// name.
    ///
    /// @return the password, or empty if neither is given
    public Optional<String> password() {
        return new PasswordOptions(text(PASSWORD_FILE), text(PASSWORD_VARIABLE), this::wrong).read();
    }

    /// Creates the exception for an option with an invalid value.
    ///
    /// @param name its name
    /// @param how what is wrong with the value, without secrets
    /// @return the exception
    public CheckpointException wrong(String name, String how) {
        return new CheckpointException(
                Kind.CONFIGURATION, "the option " + name + " of the checkpoint store '" + store + "' " + how);
    }

    @Override
    public String toString() {
        return "StoreOptions[" + store + " " + options.keySet() + "]";
    }
}
