package dev.hypha.codec;

import java.util.Map;
import org.apache.fory.context.ReadContext;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.Serializer;
import org.apache.fory.serializer.collection.MapSerializer;

/// Reads the maps of a class that allows null values. Fory's own serializer creates them.
@SuppressWarnings({"unchecked", "rawtypes"}) // Fory's methods take raw types
class MapReader extends MapSerializer<Map<?, ?>> {
    private final MapSerializer<Map<?, ?>> usual;

    MapReader(TypeResolver types, Class type) {
        super(types, type, true);
        usual = (MapSerializer) types.getSerializer(type);
    }

    @Override
    public Map newMap(ReadContext context, boolean entryReadAlwaysAdvances) {
        Map empty = usual.newMap(context, entryReadAlwaysAdvances);
        setNumElements(usual.getAndClearNumElements());
        return empty;
    }

    @Override
    public Map<?, ?> onMapRead(Map read) {
        return usual.onMapRead(read);
    }

    /// In a map with arrays, such as `Map<String, byte[]>`, Fory 1.6 writes the key of a null value with its type.
    /// Its own method ignores the header that says so, and reads the type as a part of the key.
    @Override
    public final long readNullChunkKVFinalNoRef(
            ReadContext context, Map map, int header, long size, Serializer keys, Serializer values) {
        return readJavaNullChunk(context, map, header, size, keys, values);
    }
}
