package dev.hypha.text.internal;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Reads options whose value is one of some words.
public final class Choices {
    private Choices() {}

    /// Returns the place of the word; the first is the default.
    ///
    /// @throws IllegalArgumentException if it is none of them
    public static int choice(Map<String, String> given, String name, String... words) {
        int place = List.of(words).indexOf(given.getOrDefault(name, words[0]).toLowerCase(Locale.ROOT));
        if (place < 0) {
            throw new IllegalArgumentException(
                    "the option '" + name + "' is one of " + List.of(words) + ", was '" + given.get(name) + "'");
        }
        return place;
    }
}
