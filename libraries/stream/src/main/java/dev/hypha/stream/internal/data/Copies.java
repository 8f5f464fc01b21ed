package dev.hypha.stream.internal.data;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies the collections, maps and arrays within a value, so that later changes of the original do not reach the copy.
public final class Copies {
    /// For each record that may have such parts, the access to them.
    private static final ClassValue<Optional<RecordAccess>> CHANGEABLE = new ClassValue<>() {
        @Override
        protected Optional<RecordAccess> computeValue(Class<?> type) {
            boolean mayChange = type.isRecord()
                    && type.getModule().isOpen(type.getPackageName(), Copies.class.getModule())
                    && Stream.of(type.getRecordComponents())
                            .map(RecordComponent::getType)
                            .anyMatch(part -> part.isArray()
                                    || (!part.isEnum() && Scalars.of(part).isEmpty()));
            return mayChange ? Optional.of(new RecordAccess(type)) : Optional.empty();
        }
    };

    private Copies() {}

    /// Returns a copy, or the value itself if it has no such parts or its copy would not be of the type.
    public static <T> T of(T value, Class<?> type) {
        Object copy = orNull(value);
        return copy != null && type.isInstance(copy) ? Erasure.of(copy) : value;
    }

    private static Object of(Object value) {
        return switch (value) {
            case Record record ->
                CHANGEABLE
                        .get(record.getClass())
                        .map(access -> ofRecord(record, access))
                        .orElse(record);
            case Optional<?> optional -> optional.map(Copies::of);
            case SortedSet<?> set ->
                filled(new TreeSet<>(Erasure.<SortedSet<Object>>of(set).comparator()), set);
            case Set<?> set -> filled(new LinkedHashSet<>(), set);
            case List<?> list -> filled(new ArrayList<>(list.size()), list);
            case SortedMap<?, ?> map ->
                filled(new TreeMap<>(Erasure.<SortedMap<Object, Object>>of(map).comparator()), map);
            case Map<?, ?> map -> filled(new LinkedHashMap<>(), map);
            default -> value.getClass().isArray() ? ofArray(value) : value;
        };
    }

    private static @Nullable Object orNull(@Nullable Object value) {
        return value == null ? null : of(value);
    }

    @SuppressWarnings("ReferenceEquality") // a record whose parts are all kept is kept too
    private static Object ofRecord(Record record, RecordAccess access) {
        @Nullable Object[] parts = new Object[access.fields().size()];
        boolean isCopied = false;
        for (int field = 0; field < parts.length; field++) {
            Object part = access.get(record, field);
            Object copy = orNull(part);
            // A field may ask for a class of collection that the copy does not have.
            parts[field] = access.fields().get(field).getType().isInstance(copy) ? copy : part;
            isCopied |= parts[field] != part;
        }
        return isCopied ? access.create(parts) : record;
    }

    private static Object filled(Collection<@Nullable Object> copy, Collection<?> original) {
        original.forEach(each -> copy.add(orNull(each)));
        return copy;
    }

    private static Object filled(Map<@Nullable Object, @Nullable Object> copy, Map<?, ?> original) {
        original.forEach((key, each) -> copy.put(key, orNull(each)));
        return copy;
    }

    private static Object ofArray(Object array) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        return copy;
    }
}
