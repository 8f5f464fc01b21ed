package dev.hypha.core.internal.remember;

import java.util.regex.Pattern;

/// What a part of a [Fingerprint] stands for. Stored fingerprints have only names, so these tell.
enum PartKind {
    /// A method, a class, a resource or a library.
    CODE,
    /// A value that the code asks for: a static field, a bound object, a property or a variable.
    VALUE,
    /// What counts for any code, such as the locale.
    ENVIRONMENT,
    /// One of the [Tools].
    TOOL;

    private static final Pattern OF_VALUE = Pattern.compile("(static field|object bound for|property|variable) .*");
    private static final Pattern OF_ENVIRONMENT =
            Pattern.compile("time zone|locale|charset|(setting|option|nodes with|zone and locale) .*");

    static PartKind of(String name) {
        if (Tools.isPart(name)) {
            return TOOL;
        } else if (OF_VALUE.matcher(name).matches()) {
            return VALUE;
        }
        return OF_ENVIRONMENT.matcher(name).matches() ? ENVIRONMENT : CODE;
    }
}
