package dev.hypha.codec;

import dev.hypha.Shared;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The types for which the engines of one direction have loaded and generated their code. Thread safe.
final class PreparedTypes {
    private final Set<Type> types = ConcurrentHashMap.newKeySet();

    /// Notes a class of which an engine has finished a value.
    void add(Class<?> type) {
        if (!types.contains(type)) { // adding may take a lock
            types.add(type);
        }
    }

    /// Notes a value that an engine has finished, but not the elements of a collection.
    void addClassOf(Object value) {
        if (value instanceof Optional<?> optional && optional.isPresent()) {
            addClassOf(optional.get());
        } else {
            add(value.getClass());
        }
    }

    /// Whether Fory has started, and has the code of the outermost records in a declared type.
    boolean cover(Type declared) {
        if (types.contains(declared)) {
            return true;
        }
        boolean covered = !types.isEmpty() && coverParts(declared);
        if (covered) {
            types.add(declared);
        }
        return covered;
    }

    private boolean coverParts(Type declared) {
        return switch (declared) {
            case Class<?> array when array.isArray() -> cover(array.componentType());
            case Class<?> plain -> !plain.isRecord() || plain == Shared.class; // which has a serializer of its own
            case GenericArrayType array -> cover(array.getGenericComponentType());
            case ParameterizedType generic
            when generic.getRawType() instanceof Class<?> raw ->
                raw.isRecord()
                        ? cover(raw)
                        : Arrays.stream(generic.getActualTypeArguments()).allMatch(this::cover);
            default -> true;
        };
    }
}
