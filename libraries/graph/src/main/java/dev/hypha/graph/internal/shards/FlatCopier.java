package dev.hypha.graph.internal.shards;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies the records of one class without writing and reading them. Their components are immutable values, or arrays
/// of primitives.
final class FlatCopier {
    private final Constructor<?> constructor;
    private final Field[] fields;

    private FlatCopier(Constructor<?> constructor, Field[] fields) {
        this.constructor = constructor;
        this.fields = fields;
    }

    /// Empty for another kind of class, and for one whose module hides it.
    static Optional<FlatCopier> of(Class<?> kind) {
        if (!kind.isRecord()) {
            return Optional.empty();
        }
        RecordComponent[] components = kind.getRecordComponents();
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        if (!Stream.of(types).allMatch(type -> MessageCombiner.isSimple(type) || isPrimitiveArray(type))) {
            return Optional.empty();
        }
        try {
            Constructor<?> constructor = kind.getDeclaredConstructor(types);
            Field[] fields = new Field[components.length];
            for (int i = 0; i < fields.length; i++) {
                fields[i] = kind.getDeclaredField(components[i].getName());
            }
            return constructor.trySetAccessible() && Stream.of(fields).allMatch(Field::trySetAccessible)
                    ? Optional.of(new FlatCopier(constructor, fields))
                    : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    static boolean isPrimitiveArray(Class<?> kind) {
        return kind.isArray() && kind.getComponentType().isPrimitive();
    }

    static Object copyOfPrimitives(Object array) {
        return switch (array) {
            case long[] numbers -> numbers.clone();
            case double[] numbers -> numbers.clone();
            default -> {
                int length = Array.getLength(array);
                Object copy = Array.newInstance(array.getClass().getComponentType(), length);
                System.arraycopy(array, 0, copy, 0, length);
                yield copy;
            }
        };
    }

    /// Returns null if the record's constructor refuses or changes the components, as one that normalises them may.
    @Nullable
    Object copyOf(Object original) {
        try {
            @Nullable Object[] parts = new Object[fields.length];
            @Nullable Object[] copies = new Object[fields.length];
            for (int i = 0; i < fields.length; i++) {
                Object part = fields[i].get(original);
                parts[i] = part;
                copies[i] = part != null && part.getClass().isArray() ? copyOfPrimitives(part) : part;
            }
            Object copy = constructor.newInstance(copies);
            for (int i = 0; i < fields.length; i++) {
                if (!Objects.deepEquals(parts[i], fields[i].get(copy))) {
                    return null;
                }
            }
            return copy;
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }
}
