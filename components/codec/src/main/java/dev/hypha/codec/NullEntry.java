package dev.hypha.codec;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.apache.fory.context.WriteContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.collection.MapFlags;
import org.apache.fory.serializer.collection.MapSerializer;
import org.jspecify.annotations.Nullable;

/// Writes the entry of a map whose key and value are both null. Fory's format has a byte for it, which all its readers
/// know. But Fory 1.6 throws when it writes such a map as a field with type arguments, in a method that is final.
final class NullEntry {
    private static final Map.Entry<?, ?> ENTRY =
            new AbstractMap.SimpleImmutableEntry<@Nullable Object, @Nullable Object>(null, null);

    private NullEntry() {}

    /// Returns the entries that Fory writes after the header of a map. They can be iterated once.
    static Map<?, ?> writable(Map<?, ?> map, MemoryBuffer out) {
        // Map.get would change the order of a map that is ordered by access.
        if (!map.entrySet().contains(ENTRY)) {
            return map;
        }
        Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator();
        boolean isFirst = map.keySet().iterator().next() == null;
        if (isFirst) {
            out.writeByte(MapFlags.KV_NULL);
            entries.next();
        }
        return viewOf(new Replacing(entries, out), isFirst ? map.size() - 1 : map.size());
    }

    private static Map<?, ?> viewOf(Replacing entries, int size) {
        return new AbstractMap<@Nullable Object, @Nullable Object>() {
            @Override
            public Set<Entry<@Nullable Object, @Nullable Object>> entrySet() {
                return new AbstractSet<>() {
                    @Override
                    public Iterator<Entry<@Nullable Object, @Nullable Object>> iterator() {
                        return entries;
                    }

                    @Override
                    public int size() {
                        return size;
                    }
                };
            }
        };
    }

    /// Gives Fory the previous key instead of null, and then replaces the bytes of that entry. Its null value ends
    /// Fory's chunk of entries, and a repeated key defines no type that later bytes could refer to.
    private static final class Replacing implements Iterator<Map.Entry<@Nullable Object, @Nullable Object>> {
        private static final int NONE = -1;

        private final Iterator<? extends Map.Entry<?, ?>> entries;
        private final MemoryBuffer out;
        private @Nullable Object key;
        private int replacedFrom = NONE;

        Replacing(Iterator<? extends Map.Entry<?, ?>> entries, MemoryBuffer out) {
            this.entries = entries;
            this.out = out;
        }

        @Override
        public boolean hasNext() {
            if (replacedFrom != NONE) {
                out.writerIndex(replacedFrom);
                out.writeByte(MapFlags.KV_NULL);
                replacedFrom = NONE;
            }
            return entries.hasNext();
        }

        @Override
        public Map.Entry<@Nullable Object, @Nullable Object> next() {
            Map.Entry<?, ?> entry = entries.next();
            if (entry.getKey() == null) {
                replacedFrom = out.writerIndex();
            } else {
                key = entry.getKey();
            }
            return new AbstractMap.SimpleImmutableEntry<>(key, entry.getValue());
        }
    }

    /// Writes a [HashMap]. Other maps that allow a null key have a [MapViewSerializer].
    @SuppressWarnings({"rawtypes", "NonApiType"}) // Fory's serializers are for one class, without type arguments
    static final class HashMapSerializer extends MapSerializer<HashMap> {
        HashMapSerializer(TypeResolver types) {
            super(types, HashMap.class, true);
        }

        @Override
        public Map<?, ?> onMapWrite(WriteContext context, HashMap value) {
            return writable(super.onMapWrite(context, value), context.getBuffer());
        }
    }
}
