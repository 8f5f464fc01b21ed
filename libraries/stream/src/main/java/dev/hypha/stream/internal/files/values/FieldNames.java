package dev.hypha.stream.internal.files.values;

import java.util.regex.Pattern;

/// Compares the names of fields and columns as people mean them: `Shop Name` and `shop_name` are `shopName`.
public final class FieldNames {
    private static final Pattern FILLERS = Pattern.compile("[^\\p{L}\\p{N}]");

    private FieldNames() {}

    /// Whether a name in JSON stands for a field that has no value under its exact name. Names such as `_id` and
    /// `@type`
    /// are those of tools, and must not fill a field that may be missing.
    static boolean mayFill(String name, String field, boolean isOptional) {
        return !(isOptional && !name.isEmpty() && !Character.isLetter(name.charAt(0))) && areAlike(field, name);
    }

    /// Whether two names differ only in letter case, blanks and signs.
    public static boolean areAlike(String one, String other) {
        return FILLERS.matcher(one)
                .replaceAll("")
                .equalsIgnoreCase(FILLERS.matcher(other).replaceAll(""));
    }
}
