package dev.hypha.codec;

import dev.hypha.spi.WireReader;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fixed form of a record: its components in their order. Thread safe.
final class FixedRecord implements FixedForm {
    /// A hash of its name, and of the names and forms of its components.
    final long id;

    final LargeValues large;

    private final int depth;

    private final Class<?> type;
    private final List<FixedForm> parts;

    // Made for the first value, because a node uses few of its types.
    private volatile @Nullable MethodHandle writer;
    private volatile @Nullable MethodHandle reader;

    FixedRecord(Class<?> type, long id, List<FixedForm> parts, int depth, LargeValues large) {
        this.large = large;
        this.type = type;
        this.id = id;
        this.parts = List.copyOf(parts);
        this.depth = depth;
    }

    FixedForm ofList() {
        return new FixedParts.OfList(new FixedParts.OrNull(this));
    }

    /// Whether Fory would do more with it than to copy its components.
    private boolean isSpecial() {
        boolean special = false;
        for (Field each : type.getDeclaredFields()) {
            for (Annotation annotation : each.getAnnotations()) {
                special |= annotation.annotationType().getName().contains(".fory.");
            }
        }
        for (Method each : Serializable.class.isAssignableFrom(type) ? type.getDeclaredMethods() : new Method[0]) {
            special |= Set.of("writeReplace", "readResolve", "writeExternal").contains(each.getName());
        }
        return special;
    }

    private MethodHandle writer() throws ReflectiveOperationException {
        MethodHandle known = writer;
        if (known == null) {
            if (isSpecial()) {
                throw new IllegalArgumentException("no plain record");
            }
            known = FixedHandles.writer(type, parts);
            writer = known;
        }
        return known;
    }

    private MethodHandle reader() throws ReflectiveOperationException {
        MethodHandle known = reader;
        if (known == null) {
            known = FixedHandles.reader(type, parts);
            reader = known;
        }
        return known;
    }

    @Override
    public String definition() {
        return Long.toHexString(id);
    }

    @Override
    public int depth() {
        return depth;
    }

    @Override
    public void write(@Nullable Object value, FixedWriter out) {
        out.budget.take(1);
        try {
            writer().invokeExact(out, (Object) type.cast(Objects.requireNonNull(value)));
        } catch (Throwable e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public Object read(WireReader in, Budget budget) {
        budget.take(1);
        try {
            return (Object) reader().invokeExact(in, budget);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException(e);
        }
    }
}
