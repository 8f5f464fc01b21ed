package dev.hypha.text.internal;

import java.util.regex.Pattern;

/// The names that programs give to files which are not data, or not yet.
public final class UnfinishedFiles {
    private static final Pattern NAME = Pattern.compile("(?is)[._].*|.*(\\.tmp|\\.part|~)");

    private UnfinishedFiles() {}

    public static boolean has(String name) {
        return NAME.matcher(name).matches();
    }
}
