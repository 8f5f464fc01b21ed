package dev.hypha.spi;

/// The names of units of code: `shop` means the active version, and `shop:2` one version.
public final class UnitNames {
    private static final int LENGTH_MAX = 40;

    private UnitNames() {}

    /// Checks a name, with or without a version.
    ///
    /// @param unit such as `shop:2`
    /// @return the same text
    /// @throws IllegalArgumentException `HYP-UNIT-009` if it is none
    public static String checked(String unit) {
        if (!isValid(unit)) {
            throw new IllegalArgumentException("HYP-UNIT-009 '" + unit + "' names no unit; write NAME or NAME:VERSION,"
                    + " such as shop:1.2. A name has 1 to 40 of a-z 0-9 _ -, and a version also capitals, dots and +");
        }
        return unit;
    }

    /// Checks without a regular expression, because each call in a unit needs it.
    ///
    /// @param unit any text
    /// @return whether it is a name, with or without a version
    public static boolean isValid(String unit) {
        int colon = unit.indexOf(':');
        return isPart(unit, 0, colon < 0 ? unit.length() : colon, false)
                && (colon < 0 || isPart(unit, colon + 1, unit.length(), true));
    }

    private static boolean isPart(String text, int from, int to, boolean isVersion) {
        for (int i = from; i < to; i++) {
            char each = text.charAt(i);
            boolean isOfName =
                    (each >= 'a' && each <= 'z') || (each >= '0' && each <= '9') || each == '_' || each == '-';
            if (!isOfName && !(isVersion && ((each >= 'A' && each <= 'Z') || each == '.' || each == '+'))) {
                return false;
            }
        }
        return to > from && to - from <= LENGTH_MAX;
    }

    /// Tells the two forms apart.
    ///
    /// @param unit a valid name
    /// @return whether it has a version
    public static boolean isPinned(String unit) {
        return unit.indexOf(':') >= 0;
    }

    /// Removes the version.
    ///
    /// @param unit a valid name
    /// @return `shop` for `shop:2`
    public static String nameOf(String unit) {
        return isPinned(unit) ? unit.substring(0, unit.indexOf(':')) : unit;
    }
}
