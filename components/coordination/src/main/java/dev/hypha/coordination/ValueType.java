package dev.hypha.coordination;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/// The type of registers whose values are generic: `new ValueType<List<Long>>() {}`.
///
/// @param <V> the type of the values
@SuppressWarnings("UnusedTypeParameter") // it is read by reflection
public abstract class ValueType<V> {
    private final Type type;

    /// Reads the type from the declaration of the subclass.
    protected ValueType() {
        if (!(getClass().getGenericSuperclass() instanceof ParameterizedType declared)
                || declared.getRawType() != ValueType.class) {
            throw new IllegalArgumentException("name the type of the values, as in new ValueType<List<Long>>() {}");
        }
        type = declared.getActualTypeArguments()[0];
    }

    /// The type of the values.
    ///
    /// @return with its arguments
    public final Type type() {
        return type;
    }
}
