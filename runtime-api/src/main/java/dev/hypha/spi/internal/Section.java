package dev.hypha.spi.internal;

import java.util.Map;
import java.util.Optional;

/// The section of a configuration that a [Library] checks. Problems are collected, and reported together with those
/// of all other keys, each with the place of its key.
public interface Section {
    /// The values in the normal form of their [DeclaredKey.Kind]. A key that is not set, or has an invalid value, has
    /// its default if there is one.
    ///
    /// @return a new map by whole keys, such as `rollout.takeover`
    Map<String, String> values();

    /// Returns the value of any key of the configuration, as it was typed.
    ///
    /// @param key such as `checkpoint.store`
    /// @return empty if it is not set
    Optional<String> typed(String key);

    /// Reports a value that is not allowed, as `HYP-CONF-002`.
    ///
    /// @param key its key
    /// @param allowed continues "must be", such as `at least 1s`
    void refuseValue(DeclaredKey key, String allowed);

    /// Reports a value that does not fit to others, as `HYP-CONF-004`.
    ///
    /// @param key its key, which need not be set
    /// @param why continues the key, and says what to do: `needs checkpoint.store`
    void refuse(DeclaredKey key, String why);
}
