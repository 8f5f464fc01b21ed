package dev.hypha.stream.internal.data;

import dev.hypha.stream.StreamException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates the records of one class, and reads their fields. Thread safe.
public final class RecordAccess {
    private final List<RecordComponent> fields;
    private final MethodHandle canonical;
    private final MethodHandle constructor;
    private final MethodHandle ofArray;
    private final MethodHandle[] getters;

    /// Gives access to a record class, public or not.
    ///
    /// @throws StreamException if it is no record, or its module does not open it
    public RecordAccess(Class<?> type) {
        if (!type.isRecord()) {
            throw new StreamException(
                    StreamException.Kind.PROGRAM,
                    "events with columns must be records, and " + type.getName() + " is not one");
        }
        fields = List.of(type.getRecordComponents());
        getters = new MethodHandle[fields.size()];
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            List<Class<?>> types =
                    fields.stream().<Class<?>>map(RecordComponent::getType).toList();
            canonical = lookup.findConstructor(type, MethodType.methodType(void.class, types))
                    .asFixedArity();
            constructor = canonical.asType(MethodType.genericMethodType(getters.length));
            ofArray = constructor.asSpreader(Object[].class, getters.length);
            for (int field = 0; field < getters.length; field++) {
                getters[field] =
                        lookup.unreflect(fields.get(field).getAccessor()).asType(MethodType.genericMethodType(1));
            }
        } catch (ReflectiveOperationException e) {
            throw new StreamException(
                    StreamException.Kind.PROGRAM,
                    "the record " + type.getName() + " is not accessible; open its package in module-info.java",
                    e);
        }
    }

    public List<RecordComponent> fields() {
        return fields;
    }

    public Object create(@Nullable Object[] values) {
        try {
            return ofArray.invokeExact(values);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Returns null if the constructor refuses the values.
    public @Nullable Object createOrNull(@Nullable Object[] values) {
        try {
            return create(values);
        } catch (RuntimeException | AssertionError e) {
            return null;
        }
    }

    /// Returns a constructor of the type `(Object[], long[])Object`. It takes `int` and `long` fields from the second
    /// array, so that they need no boxes.
    public MethodHandle unboxedConstructor() {
        MethodHandle[] elements = new MethodHandle[fields.size()];
        int[] arrays = new int[elements.length];
        for (int field = 0; field < elements.length; field++) {
            Class<?> type = fields.get(field).getType();
            arrays[field] = type == long.class || type == int.class ? 1 : 0;
            Class<?> array = arrays[field] == 1 ? long[].class : Object[].class;
            elements[field] = MethodHandles.explicitCastArguments(
                    MethodHandles.insertArguments(MethodHandles.arrayElementGetter(array), 1, field),
                    MethodType.methodType(type, array));
        }
        return MethodHandles.permuteArguments(
                MethodHandles.filterArguments(
                        canonical.asType(canonical.type().changeReturnType(Object.class)), 0, elements),
                MethodType.methodType(Object.class, Object[].class, long[].class),
                arrays);
    }

    public @Nullable Object get(Object record, int field) {
        try {
            return getters[field].invokeExact(record);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Takes and returns objects.
    MethodHandle constructor() {
        return constructor;
    }

    /// Takes and returns an object.
    MethodHandle getter(int field) {
        return getters[field];
    }

    /// Passes on what a constructor or an accessor has thrown.
    public static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return thrown instanceof RuntimeException unchecked
                ? unchecked
                : new IllegalStateException(
                        "the constructor or an accessor of a record threw a checked exception", thrown);
    }
}
