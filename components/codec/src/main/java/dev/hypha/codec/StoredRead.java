package dev.hypha.codec;

import java.util.Set;
import java.util.function.BiConsumer;

/// One read by a [StoreCodec].
final class StoredRead {
    private final BiConsumer<Class<?>, Set<String>> fields;
    private final boolean linksHashed;
    private boolean hasLinked;

    /// @param linksHashed whether a `HashSet` or a `HashMap` becomes a linked one
    StoredRead(BiConsumer<Class<?>, Set<String>> fields, boolean linksHashed) {
        this.fields = fields;
        this.linksHashed = linksHashed;
    }

    BiConsumer<Class<?>, Set<String>> fields() {
        return fields;
    }

    boolean keepsOrder(boolean immutable) {
        hasLinked |= linksHashed && !immutable;
        return linksHashed || immutable;
    }

    boolean hasLinked() {
        return hasLinked;
    }
}
