package dev.hypha.codec;

import dev.hypha.DataFile;
import dev.hypha.Shared;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.fory.Fory;
import org.apache.fory.collection.IdentityMap;
import org.apache.fory.config.Config;
import org.apache.fory.reflect.ReflectionUtils;
import org.apache.fory.resolver.ClassResolver;
import org.apache.fory.resolver.TypeInfo;

/// Replaces serializers of Fory that lose information or refuse valid values. Older nodes can read the output of all
/// replacements as well as before.
final class OwnSerializers {
    private OwnSerializers() {}

    /// Registers the serializers for both directions.
    static void register(Fory fory) {
        ClassResolver resolver = (ClassResolver) fory.getTypeResolver();
        Config config = fory.getConfig();
        resolver.registerInternalSerializer(Locale.class, new LocaleSerializer(config));
        resolver.registerInternalSerializer(ZonedDateTime.class, new ZonedDateTimeSerializer(config));
        resolver.registerInternalSerializer(BigInteger.class, new BigIntegerSerializer(config));
        resolver.registerInternalSerializer(BigDecimal.class, new BigDecimalSerializer(config));
        fory.registerSerializer(Shared.class, new SharedSerializer(config));
        fory.registerSerializer(DataFile.class, new DataFileSerializer(config));
        registerComparator(resolver, config, ComparatorSerializer.IGNORING_CASE);
        registerComparator(resolver, config, ComparatorSerializer.REVERSED);
    }

    /// Registers the serializers that only writers need, and the classes that are written as other classes.
    @SuppressWarnings({"unchecked", "rawtypes"}) // class objects have no type arguments
    static void registerForWriting(Fory fory, StandIns standIns) {
        ClassResolver resolver = (ClassResolver) fory.getTypeResolver();
        resolver.registerInternalSerializer(
                ConcurrentHashMap.KeySetView.class,
                new KeySetViewSerializer(resolver, (Class) ConcurrentHashMap.KeySetView.class));
        resolver.registerInternalSerializer(EnumMap.class, new EnumMapSerializer(resolver));
        resolver.registerInternalSerializer(HashMap.class, new NullEntry.HashMapSerializer(resolver));
        NullElementsSerializer.register(resolver);
        for (Class<?> type : StandIns.WRITERS) {
            resolver.registerInternalSerializer(
                    type,
                    Map.class.isAssignableFrom(type)
                            ? new MapViewSerializer<>(resolver, (Class<Map<?, ?>>) type)
                            : new CollectionViewSerializer<>(resolver, (Class<Collection<?>>) type));
        }
        writeSubListsAsArrayLists(resolver);
        for (Class<?> type : standIns.known()) {
            if (resolver.getTypeInfo(type, false) == null) {
                resolver.registerRuntimeTypeAlias(type, standIns.of(type));
            }
        }
    }

    /// Fory 1.6 puts a byte before a sublist that its generated code neither writes nor expects, so that a codec with
    /// such code and one without misread each other. Both read it as an `ArrayList` anyway.
    @SuppressWarnings({"unchecked", "JdkObsolete"}) // Fory's method for an alias refuses a class that has an id
    private static void writeSubListsAsArrayLists(ClassResolver resolver) {
        var known = (IdentityMap<Class<?>, TypeInfo>) ReflectionUtils.getObjectFieldValue(resolver, "classInfoMap");
        for (List<?> each : List.<List<?>>of(new ArrayList<>(), new LinkedList<>(), Arrays.asList())) {
            known.put(each.subList(0, 0).getClass(), resolver.getTypeInfo(ArrayList.class));
        }
    }

    /// Registers the serializers that only readers need.
    @SuppressWarnings("unchecked") // class objects have no type arguments
    static void registerForReading(Fory fory) {
        ClassResolver resolver = (ClassResolver) fory.getTypeResolver();
        resolver.registerInternalSerializer(TreeMap.class, new RowSerializer(resolver));
        resolver.registerInternalSerializer(LinkedHashMap.class, new MapReader(resolver, LinkedHashMap.class));
        resolver.registerInternalSerializer(EnumMap.class, new MapReader(resolver, EnumMap.class));
        List<Integer> three = List.of(1, 2, 3);
        for (List<?> each : List.of(List.of(1), three, three.subList(0, 2))) {
            Class<List<?>> type = (Class<List<?>>) each.getClass();
            resolver.registerInternalSerializer(type, new ImmutableListSerializer(resolver, type));
        }
    }

    @SuppressWarnings("unchecked") // the class of a comparator
    private static void registerComparator(ClassResolver resolver, Config config, Class<?> type) {
        Class<Comparator<?>> comparator = (Class<Comparator<?>>) type;
        resolver.registerSerializer(type, new ComparatorSerializer<>(config, comparator));
    }
}
