package dev.hypha.codec;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.fory.context.ReadContext;
import org.apache.fory.resolver.ClassResolver;
import org.apache.fory.serializer.collection.CollectionSerializer;

/// Reads the sets and maps whose order can differ between processes. Fory's own serializers do the work, unless a
/// [StoredRead] wants the written order.
@SuppressWarnings({"unchecked", "rawtypes"}) // Fory's methods take raw types
final class HashedSerializers {
    private HashedSerializers() {}

    static void register(ClassResolver types, Decoder decoder) {
        for (Class<?> type :
                List.of(HashSet.class, Set.of(1).getClass(), Set.of(1, 2, 3).getClass())) {
            types.registerInternalSerializer(type, new Sets(types, type, decoder));
        }
        for (Class<?> type : List.of(HashMap.class, Map.of(1, 1, 2, 2).getClass())) {
            types.registerInternalSerializer(type, new Maps(types, type, decoder));
        }
    }

    private static final class Sets extends CollectionSerializer<Set<?>> {
        private final CollectionSerializer<Set<?>> usual;
        private final Decoder decoder;
        private final boolean isUnmodifiable;

        Sets(ClassResolver types, Class type, Decoder decoder) {
            super(types, type, true);
            this.usual = (CollectionSerializer) types.getSerializer(type);
            this.decoder = decoder;
            this.isUnmodifiable = type != HashSet.class;
        }

        @Override
        public Collection newCollection(ReadContext context, boolean elementReadAlwaysAdvances) {
            Collection empty = usual.newCollection(context, elementReadAlwaysAdvances);
            int size = usual.getAndClearNumElements();
            setNumElements(size);
            return decoder.keepsOrder(isUnmodifiable, size) ? new LinkedHashSet<>() : empty;
        }

        @Override
        public Set<?> onCollectionRead(Collection read) {
            return isUnmodifiable && read instanceof LinkedHashSet<?> linked
                    ? Collections.unmodifiableSet(linked)
                    : usual.onCollectionRead(read);
        }
    }

    private static final class Maps extends MapReader {
        private final Decoder decoder;
        private final boolean isUnmodifiable;

        Maps(ClassResolver types, Class type, Decoder decoder) {
            super(types, type);
            this.decoder = decoder;
            this.isUnmodifiable = type != HashMap.class;
        }

        @Override
        public Map newMap(ReadContext context, boolean entryReadAlwaysAdvances) {
            Map empty = super.newMap(context, entryReadAlwaysAdvances);
            int size = getAndClearNumElements();
            setNumElements(size);
            return decoder.keepsOrder(isUnmodifiable, size) ? new LinkedHashMap<>() : empty;
        }

        @Override
        public Map<?, ?> onMapRead(Map read) {
            return isUnmodifiable && read instanceof LinkedHashMap<?, ?> linked
                    ? Collections.unmodifiableMap(linked)
                    : super.onMapRead(read);
        }
    }
}
