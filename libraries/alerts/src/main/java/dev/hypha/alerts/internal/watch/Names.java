package dev.hypha.alerts.internal.watch;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Shortens and matches the names of functions and nodes.
public final class Names {
    private static final Pattern PACKAGE = Pattern.compile("^(?:[a-z]\\w*\\.)++(?=[A-Z])");

    private Names() {}

    static String withoutPackage(String function) {
        return PACKAGE.matcher(function).replaceFirst("");
    }

    /// Whether a name matches a pattern, in which `*` stands for any text. Every name matches no pattern.
    public static boolean matches(Optional<String> pattern, Optional<String> name) {
        return pattern.isEmpty()
                || name.filter(it -> matches(pattern.get(), it) || matches(pattern.get(), withoutPackage(it)))
                        .isPresent();
    }

    private static boolean matches(String pattern, String name) {
        List<String> parts = List.of(pattern.split("\\*", -1));
        if (parts.size() == 1 || !name.startsWith(parts.getFirst())) {
            return name.equals(pattern);
        }
        int from = parts.getFirst().length();
        for (String part : parts.subList(1, parts.size() - 1)) {
            int at = name.indexOf(part, from);
            if (at < 0) {
                return false;
            }
            from = at + part.length();
        }
        return name.substring(from).endsWith(parts.getLast());
    }
}
