package dev.hypha.core.internal.remember;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The system properties with which a user corrects what `remember` assumes, without a change of code.
///
/// @param ignored names of the conditions that do not count
/// @param readsCommonFiles whether files in a common folder count by their content too
record RememberOptions(boolean keeps, Set<String> ignored, Rounds rounds, boolean readsCommonFiles) {
    static final String KEEP = "hypha.remember.keep";
    static final String IGNORE = "hypha.remember.ignore";
    static final String ROUNDS = "hypha.remember.rounds";
    private static final String READ_COMMON = "hypha.remember.read-common";

    /// Whether a later scope gets the results that equal calls of an earlier one have.
    enum Rounds {
        BY_CODE,
        REUSE,
        ANEW
    }

    static RememberOptions ofSystem() {
        Set<String> ignored = Stream.of(System.getProperty(IGNORE, "").split(",", -1))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        String rounds = System.getProperty(ROUNDS, "");
        return new RememberOptions(
                Boolean.getBoolean(KEEP),
                ignored,
                switch (rounds.strip().toLowerCase(Locale.ROOT)) {
                    case "" -> Rounds.BY_CODE;
                    case "reuse" -> Rounds.REUSE;
                    case "anew" -> Rounds.ANEW;
                    default ->
                        throw new IllegalArgumentException(ROUNDS + " must be reuse or anew, was '" + rounds + "'");
                },
                Boolean.getBoolean(READ_COMMON));
    }

    /// Whether a part of a fingerprint counts. Code always does.
    boolean counts(String part) {
        return ignored.isEmpty()
                || PartKind.of(part) == PartKind.CODE
                || !(ignored.contains(part) || ignored.contains(shortNameOf(part)));
    }

    /// The last word, such as `shop.Job.scratch` of a static field, which needs no quotes in a shell.
    static String shortNameOf(String part) {
        return part.substring(part.lastIndexOf(' ') + 1);
    }
}
