package dev.hypha.codec;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Calls public methods of a library that only the application has, perhaps in a class loader of its own.
final class LibraryMethods {
    private LibraryMethods() {}

    static Method find(Class<?> owner, String name, Class<?>... parameters) {
        try {
            return owner.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(
                    "HYP-WIRE-002 " + owner.getName() + " has no method " + name
                            + " in this version of its library; provide a WireCodec for it",
                    e);
        }
    }

    static Object call(Method method, @Nullable Object target, Object... arguments) {
        try {
            return Objects.requireNonNull(method.invoke(target, arguments), method.getName());
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalArgumentException(method.getName() + " has failed", e);
        }
    }
}
