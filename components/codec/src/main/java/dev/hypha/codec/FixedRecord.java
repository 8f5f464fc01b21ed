package dev.hypha.codec;

import dev.hypha.spi.WireReader;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fixed form of a record: its components in their order. Thread safe.
final class FixedRecord implements FixedForm {
    /// A hash of its name, and of the names and forms of its components.
    final long id;

    /// How deep the forms within it are nested.
    final int depth;

    private final Class<?> type;
    private final FixedForm[] parts;

    /// Made for the first value, because a node uses few of its types.
    private @Nullable Access access;

    private static final class Access {
        final Method[] accessors;
        final Constructor<?> constructor;

        /// Whether Fory would do more with it than to copy its components.
        final boolean isSpecial;

        Access(Class<?> type) throws NoSuchMethodException {
            RecordComponent[] components = type.getRecordComponents();
            Class<?>[] types = new Class<?>[components.length];
            accessors = new Method[components.length];
            boolean special = false;
            for (int each = 0; each < components.length; each++) {
                types[each] = components[each].getType();
                accessors[each] = components[each].getAccessor();
                accessors[each].setAccessible(true);
            }
            for (Field each : type.getDeclaredFields()) {
                for (Annotation annotation : each.getAnnotations()) {
                    special |= annotation.annotationType().getName().contains(".fory.");
                }
            }
            for (Method each : Serializable.class.isAssignableFrom(type) ? type.getDeclaredMethods() : new Method[0]) {
                special |=
                        Set.of("writeReplace", "readResolve", "writeExternal").contains(each.getName());
            }
            constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            isSpecial = special;
        }
    }

    FixedRecord(Class<?> type, long id, List<FixedForm> parts, int depth) {
        this.type = type;
        this.id = id;
        this.parts = parts.toArray(new FixedForm[0]);
        this.depth = depth;
    }

    private Access access() throws NoSuchMethodException {
        Access known = access;
        if (known == null) {
            known = new Access(type);
            access = known;
        }
        return known;
    }

    @Override
    public String definition() {
        return Long.toHexString(id);
    }

    @Override
    public void write(@Nullable Object value, FixedWriter out) {
        out.budget.take(1);
        try {
            Access known = access();
            if (known.isSpecial || !type.isInstance(value)) {
                throw new IllegalArgumentException("no plain record of this type");
            }
            for (int each = 0; each < parts.length; each++) {
                parts[each].write(known.accessors[each].invoke(value), out);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public Object read(WireReader in, Budget budget) {
        budget.take(1);
        @Nullable Object[] values = new @Nullable Object[parts.length];
        for (int each = 0; each < parts.length; each++) {
            values[each] = parts[each].read(in, budget);
        }
        try {
            return access().constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
