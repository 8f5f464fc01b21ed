package dev.hypha.codec;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The key and the value of a map's entry.
enum EntryForm implements PlainForm {
    MUTABLE,
    IMMUTABLE;

    @Override
    public Object toPlain(Object value, int depthMax) {
        Map.Entry<?, ?> entry = (Map.Entry<?, ?>) value;
        List<@Nullable Object> parts = new ArrayList<>(2);
        parts.add(entry.getKey());
        parts.add(entry.getValue());
        return parts;
    }

    @Override
    public Object fromPlain(@Nullable Object plain) {
        List<?> parts = PlainForm.parts(plain, 2);
        return this == MUTABLE
                ? new AbstractMap.SimpleEntry<>(parts.get(0), parts.get(1))
                : new AbstractMap.SimpleImmutableEntry<>(parts.get(0), parts.get(1));
    }

    @Override
    public boolean nests() {
        return true;
    }
}
