package dev.hypha.codec;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a row of Spring's `JdbcTemplate` arrives as, also on a node without Spring: a map that keeps the order and the
/// spelling of its keys, and finds them in any letter case. Not thread safe.
final class RowMap extends AbstractMap<String, @Nullable Object> implements Serializable {
    private static final long serialVersionUID = 1;

    /// Most locales make a capital I with a dot into an `i` followed by this.
    private static final int COMBINING_DOT = 0x307;

    private final LinkedHashMap<String, Entry<String, @Nullable Object>> byFoldedKey = new LinkedHashMap<>();

    /// Whether the maps of a class arrive as this one. A subclass of Spring's may compare keys in any other way.
    static boolean standsFor(Class<?> type) {
        return type == RowMap.class || type.getName().equals("org.springframework.util.LinkedCaseInsensitiveMap");
    }

    /// Uses no locale, because those of two nodes may differ.
    private static String folded(String key) {
        StringBuilder folded = new StringBuilder(key.length());
        for (int at = 0; at < key.length(); ) {
            int letter = key.codePointAt(at);
            if (letter != COMBINING_DOT) {
                folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(letter)));
            }
            at += Character.charCount(letter);
        }
        return folded.toString();
    }

    private static @Nullable Object valueOf(@Nullable Entry<String, @Nullable Object> entry) {
        return entry == null ? null : entry.getValue();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return key instanceof String name && byFoldedKey.containsKey(folded(name));
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        return key instanceof String name ? valueOf(byFoldedKey.get(folded(name))) : null;
    }

    @Override
    public @Nullable Object remove(@Nullable Object key) {
        return key instanceof String name ? valueOf(byFoldedKey.remove(folded(name))) : null;
    }

    /// As in Spring's map, a key in a new spelling moves to the end.
    @Override
    public @Nullable Object put(String key, @Nullable Object value) {
        String folded = folded(key);
        Entry<String, @Nullable Object> old = byFoldedKey.get(folded);
        if (old != null && old.getKey().equals(key)) {
            return old.setValue(value);
        }
        byFoldedKey.putLast(folded, new SimpleEntry<String, @Nullable Object>(key, value));
        return valueOf(old);
    }

    @Override
    public Set<String> keySet() {
        Set<String> keys = super.keySet();
        return new AbstractSet<>() {
            @Override
            public Iterator<String> iterator() {
                return keys.iterator();
            }

            @Override
            public int size() {
                return byFoldedKey.size();
            }

            @Override
            public boolean contains(@Nullable Object key) {
                return containsKey(key);
            }

            @Override
            public boolean remove(@Nullable Object key) {
                return key instanceof String name && byFoldedKey.remove(folded(name)) != null;
            }
        };
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        return new AbstractSet<Entry<String, @Nullable Object>>() {
            @Override
            public Iterator<Entry<String, @Nullable Object>> iterator() {
                return byFoldedKey.values().iterator();
            }

            @Override
            public int size() {
                return byFoldedKey.size();
            }
        };
    }
}
