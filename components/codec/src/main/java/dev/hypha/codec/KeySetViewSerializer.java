package dev.hypha.codec;

import java.util.concurrent.ConcurrentHashMap;
import org.apache.fory.context.WriteContext;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.collection.CollectionSerializer;

/// Writes the sets that [ConcurrentHashMap] creates with `newKeySet()` and `keySet()`, both in the form of the
/// former. For the latter, Fory would send the whole map and could not read it.
final class KeySetViewSerializer extends CollectionSerializer<ConcurrentHashMap.KeySetView<?, ?>> {
    KeySetViewSerializer(TypeResolver types, Class<ConcurrentHashMap.KeySetView<?, ?>> type) {
        super(types, type, false);
    }

    @Override
    public void write(WriteContext context, ConcurrentHashMap.KeySetView<?, ?> value) {
        ConcurrentHashMap<Object, Boolean> keys = new ConcurrentHashMap<>();
        value.forEach(key -> keys.put(key, true));
        context.writeRef(keys);
        context.writeRef(true);
    }
}
