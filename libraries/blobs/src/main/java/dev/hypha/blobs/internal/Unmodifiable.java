package dev.hypha.blobs.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replaces each collection within a decoded value by a view that cannot be changed. Only the objects above a
/// collection are built again.
final class Unmodifiable {
    /// @param fields none if the record can contain no collection
    private record Parts(List<Field> fields, Constructor<?> constructor) {}

    private static final ClassValue<Parts> RECORDS = new ClassValue<>() {
        @Override
        protected Parts computeValue(Class<?> type) {
            try {
                RecordComponent[] components = type.getRecordComponents();
                Class<?>[] types =
                        Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
                Constructor<?> constructor = type.getDeclaredConstructor(types);
                List<Field> fields = new ArrayList<>();
                if (!Stream.of(types).allMatch(each -> each.isPrimitive() || each.isEnum() || each == String.class)) {
                    constructor.setAccessible(true);
                    for (RecordComponent each : components) {
                        fields.add(type.getDeclaredField(each.getName()));
                        fields.getLast().setAccessible(true);
                    }
                }
                return new Parts(fields, constructor);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("a record has a field for each component: " + type, e);
            }
        }
    };

    private Unmodifiable() {}

    /// @param value one that nobody else refers to
    static @Nullable Object of(@Nullable Object value) {
        return switch (value) {
            case Record record -> ofRecord(record);
            case Map<?, ?> map -> ofMap(map);
            case Collection<?> elements -> ofCollection(elements);
            case Optional<?> optional when !isSame(optional.orElse(null)) -> optional.map(Unmodifiable::of);
            case null, default -> value;
        };
    }

    /// Whether [#of] has nothing to replace. It stops at the first collection.
    private static boolean isSame(@Nullable Object value) {
        return switch (value) {
            case Record record ->
                RECORDS.get(record.getClass()).fields.stream().allMatch(each -> isSame(get(each, record)));
            case Map<?, ?> _, Collection<?> _ -> false;
            case Optional<?> optional -> isSame(optional.orElse(null));
            case null, default -> true;
        };
    }

    private static boolean areSame(Collection<?> elements) {
        return elements.stream().allMatch(Unmodifiable::isSame);
    }

    private static Object ofRecord(Record record) {
        if (isSame(record)) {
            return record;
        }
        Parts parts = RECORDS.get(record.getClass());
        try {
            return parts.constructor.newInstance(
                    parts.fields.stream().map(each -> of(get(each, record))).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "the constructor of " + record.getClass().getName()
                            + " fails with collections that cannot be changed: " + e.getCause(),
                    e);
        }
    }

    private static @Nullable Object get(Field field, Record record) {
        try {
            return field.get(record);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("it was made accessible: " + field, e);
        }
    }

    @SuppressWarnings("unchecked") // the comparator gets equal keys
    private static Map<?, ?> ofMap(Map<?, ?> decoded) {
        Map<?, ?> map = decoded;
        if (!areSame(decoded.keySet()) || !areSame(decoded.values())) {
            Map<@Nullable Object, @Nullable Object> copy = decoded instanceof SortedMap<?, ?> sorted
                    ? new TreeMap<>(((SortedMap<@Nullable Object, ?>) sorted).comparator())
                    : LinkedHashMap.newLinkedHashMap(decoded.size());
            decoded.forEach((key, value) -> copy.put(of(key), of(value)));
            map = copy;
        }
        return switch (map) {
            case NavigableMap<?, ?> sorted -> Collections.unmodifiableNavigableMap(sorted);
            case SortedMap<?, ?> sorted -> Collections.unmodifiableSortedMap(sorted);
            case SequencedMap<?, ?> ordered -> Collections.unmodifiableSequencedMap(ordered);
            default -> Collections.unmodifiableMap(map);
        };
    }

    @SuppressWarnings("unchecked") // the comparator gets equal elements
    private static Collection<?> ofCollection(Collection<?> decoded) {
        Collection<?> elements = decoded;
        if (!areSame(decoded) || !(decoded instanceof Set || decoded instanceof List)) {
            Collection<@Nullable Object> copy = switch (decoded) {
                case SortedSet<?> sorted -> new TreeSet<>(((SortedSet<@Nullable Object>) sorted).comparator());
                case Set<?> _ -> LinkedHashSet.newLinkedHashSet(decoded.size());
                default -> new ArrayList<>(decoded.size());
            };
            decoded.forEach(each -> copy.add(of(each)));
            elements = copy;
        }
        return switch (elements) {
            case NavigableSet<?> sorted -> Collections.unmodifiableNavigableSet(sorted);
            case SortedSet<?> sorted -> Collections.unmodifiableSortedSet(sorted);
            case SequencedSet<?> ordered -> Collections.unmodifiableSequencedSet(ordered);
            case Set<?> set -> Collections.unmodifiableSet(set);
            default -> Collections.unmodifiableList((List<?>) elements);
        };
    }
}
