package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/// Recognizes maps and sets that do not compare their keys with `equals`, such as those for HTTP headers in some
/// libraries. If they were sent as plain maps and sets, this property would be lost silently.
final class KeyRules {
    private KeyRules() {}

    /// Refuses a map or set that finds a key although it contains it only in another case (upper or lower).
    ///
    /// @param type the class of the map or set
    /// @param keys its keys
    /// @param contains tests whether it finds a key
    static void check(Class<?> type, Collection<?> keys, Predicate<Object> contains) {
        for (Object key : keys) {
            if (key instanceof String text) {
                String upper = text.toUpperCase(Locale.ROOT);
                String other = upper.equals(text) ? text.toLowerCase(Locale.ROOT) : upper;
                if (!other.equals(text)) {
                    if (!keys.contains(other) && contains.test(other)) {
                        throw ignoresCase(type);
                    }
                    return;
                }
            }
        }
    }

    private static WireException ignoresCase(Class<?> type) {
        boolean map = Map.class.isAssignableFrom(type);
        return new WireException("HYP-WIRE-002 " + type.getTypeName() + " finds 'a' as 'A', which a plain map or set"
                + " does not; add its elements to a " + (map ? Copy.MAP_IGNORING_CASE : Copy.SET_IGNORING_CASE)
                + ", which keeps that, or copy it with " + (map ? Copy.MAP : Copy.SET) + " if nobody needs it");
    }
}
