package dev.hypha.text.internal;

import java.util.regex.Pattern;

/// How databases, R, Python and spreadsheets write that a value is missing.
public final class MissingValues {
    private static final Pattern WORD = Pattern.compile("(?i)NULL|\\\\N|NA|#?N/A|NaN|None");

    private MissingValues() {}

    public static boolean isWord(String cell) {
        return WORD.matcher(cell).matches();
    }
}
