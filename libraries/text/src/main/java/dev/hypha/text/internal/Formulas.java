package dev.hypha.text.internal;

import java.util.regex.Pattern;

/// Keeps a spreadsheet from running a text of a CSV file.
public final class Formulas {
    private static final Pattern BEGINNING = Pattern.compile("[\t\r]|\\s*[=+@-]");

    private Formulas() {}

    public static String escaped(String text) {
        return BEGINNING.matcher(text).lookingAt() ? "'" + text : text;
    }
}
