package dev.hypha.core.internal.support;

import java.util.regex.Pattern;

/// Tells the functions of Hypha and its libraries from those of applications.
public final class FunctionNames {
    private static final Pattern INTERNAL = Pattern.compile("dev\\.hypha\\.[a-z]+\\.[a-z-]+");

    private FunctionNames() {}

    public static boolean isInternal(String name) {
        return INTERNAL.matcher(name).matches();
    }
}
