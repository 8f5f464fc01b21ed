package dev.hypha.codec;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import org.apache.fory.context.WriteContext;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.collection.MapSerializer;

/// Writes maps of a class, and those of other classes for which it is a [substitute][StandIns], like
/// [CollectionViewSerializer] for collections.
///
/// @param <T> the class
final class MapViewSerializer<T extends Map<?, ?>> extends MapSerializer<T> {
    MapViewSerializer(TypeResolver types, Class<T> type) {
        super(types, type, true);
    }

    @Override
    public Map<?, ?> onMapWrite(WriteContext context, T value) {
        if (value.getClass() != type && RowMap.standsFor(value.getClass())) {
            return RowSerializer.writeHeader(context, value);
        }
        Map<?, ?> entries = value.getClass() == type ? value : new LinkedHashMap<>(value);
        context.getBuffer().writeVarUInt32Small7(entries.size());
        if (value instanceof SortedMap<?, ?> sorted) {
            context.writeRef(sorted.comparator());
        } else if (value.getClass() != type) {
            KeyRules.check(value.getClass(), entries.keySet(), value::containsKey);
        }
        return entries instanceof LinkedHashMap ? NullEntry.writable(entries, context.getBuffer()) : entries;
    }
}
