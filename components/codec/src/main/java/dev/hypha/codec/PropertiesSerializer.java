package dev.hypha.codec;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.collection.MapSerializer;
import org.jspecify.annotations.Nullable;

/// Writes properties as a map. Their defaults, which are no entries, come first.
final class PropertiesSerializer extends MapSerializer<Properties> {
    PropertiesSerializer(TypeResolver types) {
        super(types, Properties.class, true);
    }

    @Override
    public Map<?, ?> onMapWrite(WriteContext context, Properties value) {
        Map<?, ?> entries = new LinkedHashMap<>(value);
        Map<String, @Nullable String> defaults = new HashMap<>();
        for (String name : value.stringPropertyNames()) {
            if (!(entries.get(name) instanceof String)) {
                defaults.put(name, value.getProperty(name));
            }
        }
        context.writeRef(defaults);
        context.getBuffer().writeVarUInt32Small7(entries.size());
        return entries;
    }

    @Override
    public Map<?, ?> newMap(ReadContext context, boolean entriesHaveBytes) {
        Properties defaults = new Properties();
        defaults.putAll((Map<?, ?>) context.readRef());
        setNumElements(readMapSize(context, context.getBuffer(), entriesHaveBytes));
        return new Properties(defaults);
    }
}
