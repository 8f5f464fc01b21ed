package dev.hypha.core;

import dev.hypha.core.internal.code.BoundFunctions;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;

/// Selects tasks of a node, also by the names of their calls.
///
/// ```java
/// TaskSearch march = new TaskSearch(TaskQuery.ALL, "2026-03");
/// ```
///
/// @param query selects tasks by everything except their names
/// @param name a part of their names, in upper or lower case; empty for all tasks, including those without a name
public record TaskSearch(TaskQuery query, String name) {
    /// Removes spaces around the name.
    public TaskSearch {
        name = name.strip();
    }

    boolean matches(Execution execution) {
        return query.matches(execution) && isIn(name, execution.name());
    }

    boolean matchesPlacing(SpawnedCall<?> spawned, BoundFunctions functions) {
        return query.matchesPlacing(spawned, functions)
                && isIn(name, spawned.call().name());
    }

    /// Whether the name of a call contains a text. Every call matches an empty text.
    static boolean isIn(String part, Optional<String> called) {
        return part.isEmpty() || (called.isPresent() && plain(called.get()).contains(plain(part)));
    }

    /// Normalizes letter case and accents. Some systems write an accent in a file name as a separate character.
    private static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }
}
