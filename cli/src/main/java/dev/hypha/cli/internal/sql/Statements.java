package dev.hypha.cli.internal.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The statements of a text, which semicolons divide.
///
/// @param ended each with the line ends before it, so that errors have the line numbers of the text
/// @param rest the last one if no semicolon ends it
record Statements(List<String> ended, Optional<String> rest) {
    /// A comment, a text or a name in quotes, which may be open at the end, or any other character.
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)(?<blank>\\s++|--[^\\n\\r]*+|/\\*.*?\\*/)|/\\*.*|[eE]'(?:[^'\\\\]++|\\\\.|'')*+'?|'[^']*+'?|\"[^\"]*+\"?"
                    + "|(?<tag>\\$(?:[A-Za-z_]\\w*+)?\\$).*?(?:\\k<tag>|\\z)|\\w++|.");

    static Statements split(String text) {
        List<String> ended = new ArrayList<>();
        StringBuilder current = new StringBuilder();
        boolean hasContent = false;
        for (Matcher token = TOKEN.matcher(text); token.find(); ) {
            if (!token.group().equals(";")) {
                current.append(token.group());
                hasContent |= token.group("blank") == null;
                continue;
            } else if (hasContent) {
                ended.add(current.toString());
            }
            current = new StringBuilder(current.toString().replaceAll("[^\\n]", ""));
            hasContent = false;
        }
        return new Statements(ended, hasContent ? Optional.of(current.toString()) : Optional.empty());
    }

    List<String> all() {
        return Stream.concat(ended.stream(), rest.stream()).toList();
    }
}
